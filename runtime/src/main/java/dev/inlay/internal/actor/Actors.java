package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.ActorError;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.peer.CallerHeaders;
import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.TriggerTimes;
import dev.inlay.internal.state.JoinedSave;
import dev.inlay.internal.state.SqlTransaction;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SignalType;

/** Calls, state, reminders and timers of actors. Checks each request, and passes it to the part that executes it. */
public final class Actors implements RawActorClient, JoinableActorState {

    private final AppIdentity self;
    private final Placement placement;
    private final ActorHosting hosting;
    private final ActiveActors active;
    private final ActorRouter router;
    private final ActorStates states;
    private final JobScheduler scheduler;
    private final TimeSource time;

    public Actors(
            AppIdentity self,
            Placement placement,
            ActorHosting hosting,
            ActiveActors active,
            ActorRouter router,
            ActorStates states,
            JobScheduler scheduler,
            TimeSource time) {
        this.self = self;
        this.placement = placement;
        this.hosting = hosting;
        this.active = active;
        this.router = router;
        this.states = states;
        this.scheduler = scheduler;
        this.time = time;
    }

    /** Makes a call if the runtime has actors and the request is valid. */
    private <T> Mono<T> checked(ActorKey actor, Supplier<Mono<T>> call) {
        return Mono.defer(() -> {
            if (InternalActorTypes.contains(actor.type())) {
                return Mono.error(InlayException.of(ActorError.TYPE_RESERVED, actor.type()));
            }
            if (placement == DisabledPlacement.INSTANCE) {
                return Mono.error(InlayException.of(ActorError.NO_PLACEMENT));
            }
            return call.get();
        });
    }

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        return checked(actor, () -> {
            ActorNames.check("actorType", actor.type());
            ActorNames.check("actorId", actor.id());
            ActorNames.checkMethod(request);
            return router.call(actor, request.withHeaders(CallerHeaders.withCaller(request.headers(), self)));
        });
    }

    @Override
    public Mono<StoredValue> getState(ActorKey actor, String key) {
        return getState(actor, key, MessageHeaders.empty());
    }

    @Override
    public Mono<StoredValue> getState(ActorKey actor, String key, MessageHeaders origin) {
        return read(actor, List.of(key), origin).mapNotNull(values -> values.get(key));
    }

    @Override
    public Mono<Map<String, StoredValue>> getState(ActorKey actor, List<String> keys) {
        return read(actor, keys, MessageHeaders.empty());
    }

    private Mono<Map<String, StoredValue>> read(ActorKey actor, List<String> keys, MessageHeaders origin) {
        return inTurn(actor, origin, turn -> {
            ActiveActor activation = active.find(actor);
            // A turn that cannot save must not take the fence from the instance that has the actor now.
            boolean canSave = activation != null && turn.admit(activation, active.isHeld(actor));
            return states.get(actor, keys, canSave ? activation : null);
        });
    }

    private <T> Mono<T> inTurn(ActorKey actor, MessageHeaders origin, Function<TurnCheck, Mono<T>> request) {
        return checked(
                actor, () -> Mono.deferContextual(context -> request.apply(TurnCheck.of(actor, origin, context))));
    }

    @Override
    public Mono<Void> changeState(ActorKey actor, List<StateChange> changes) {
        return changeState(actor, changes, MessageHeaders.empty());
    }

    @Override
    public Mono<Void> changeState(ActorKey actor, List<StateChange> changes, MessageHeaders origin) {
        return inTurn(actor, origin, turn -> {
            ActiveActor activation = active.find(actor);
            boolean isHeld = active.isHeld(actor);
            if (activation == null && turn.isAnonymous() && !isHeld) {
                return Mono.error(InlayException.of(ActorError.INSTANCE_MISSING));
            }
            if (activation == null || !turn.admit(activation, isHeld)) {
                return Mono.error(InlayException.of(ActorError.TURN_OVER, actor));
            }
            return states.change(activation, changes)
                    .doOnError(error -> {
                        boolean isLost = ActorRouter.isActivationLost(error);
                        if (isLost || activation.fence().isUncertain()) {
                            active.deactivate(activation).subscribe();
                        }
                        // Afterwards, so that the calls that wait are made by the next activation.
                        if (isLost) {
                            activation.cancelCalls((InlayException) error);
                        }
                    })
                    .doFinally(signal -> {
                        // The store may still execute what was cancelled.
                        if (signal == SignalType.CANCEL && activation.fence().isUncertain()) {
                            active.deactivate(activation).subscribe();
                        }
                    });
        });
    }

    @Override
    public Mono<JoinedSave> join(List<SqlTransaction> open) {
        return states.join(open);
    }

    private <T> Mono<T> hosted(ActorKey actor, ActorError notHosted, Supplier<Mono<T>> call) {
        return checked(
                actor, () -> !hosting.canHost(actor.type()) ? Mono.error(InlayException.of(notHosted)) : call.get());
    }

    @Override
    public Mono<Void> createReminder(JobSpec reminder, boolean overwrite) {
        JobTarget.Actor target = (JobTarget.Actor) reminder.key().target();
        String name = reminder.key().name();
        ActorKey actor = new ActorKey(target.type(), target.id());
        return hosted(actor, ActorError.REMINDER_NON_HOSTED, () -> {
            ActorNames.check("reminder name", name);
            return router.dueReminders()
                    .change(actor, name, firstDue(reminder), scheduler.schedule(reminder, overwrite))
                    .onErrorMap(error -> error instanceof JobSchedulerException rejected
                                    && rejected.reason() == JobSchedulerException.Reason.EXISTS
                            ? InlayException.of(ActorError.REMINDER_EXISTS, name)
                            : failed(ActorError.REMINDER_CREATE, error));
        });
    }

    private Instant firstDue(JobSpec reminder) {
        try {
            Instant first = TriggerTimes.of(
                            reminder.schedule(),
                            reminder.dueTime(),
                            reminder.ttl(),
                            reminder.repeats(),
                            time.now(),
                            ZoneOffset.UTC)
                    .first();
            return first == null ? Instant.MAX : first;
        } catch (IllegalArgumentException invalid) {
            // The scheduler decides what is valid.
            return Instant.MIN;
        }
    }

    private static InlayException failed(ActorError code, Throwable error) {
        return new InlayException(code, code.text(ErrorMessages.of(error)), error);
    }

    @Override
    public Mono<JobSpec> getReminder(ActorKey actor, String name) {
        return hosted(
                actor,
                ActorError.REMINDER_NON_HOSTED,
                () -> scheduler
                        .get(new JobKey(target(actor), name))
                        .onErrorMap(error -> failed(ActorError.REMINDER_GET, error))
                        .switchIfEmpty(Mono.error(() -> InlayException.of(ActorError.REMINDER_NOT_FOUND, name))));
    }

    @Override
    public Mono<String> reminderEpoch() {
        return scheduler.epoch();
    }

    private static JobTarget target(ActorKey actor) {
        return JobTarget.actor(actor.type(), actor.id());
    }

    @Override
    public Flux<JobSpec> listReminders(ActorKey actor) {
        return hosted(
                        actor,
                        ActorError.REMINDER_NON_HOSTED,
                        () -> scheduler
                                .list(target(actor))
                                .onErrorMap(error -> failed(ActorError.REMINDER_GET, error))
                                .collectList())
                .flatMapIterable(reminders -> reminders);
    }

    @Override
    public Mono<Void> deleteReminder(ActorKey actor, String name) {
        return hosted(
                actor,
                ActorError.REMINDER_NON_HOSTED,
                () -> router.dueReminders()
                        .change(actor, name, Instant.MAX, scheduler.delete(new JobKey(target(actor), name)))
                        .onErrorMap(error -> failed(ActorError.REMINDER_DELETE, error)));
    }

    @Override
    public Mono<Void> deleteReminders(ActorKey actor) {
        return hosted(
                actor,
                ActorError.REMINDER_NON_HOSTED,
                () -> router.dueReminders()
                        .change(actor, null, Instant.MAX, scheduler.deleteAll(target(actor), ""))
                        .onErrorMap(error -> failed(ActorError.REMINDER_DELETE, error)));
    }

    @Override
    public Mono<Void> createTimer(ActorKey actor, ActorTimer timer) {
        return Mono.defer(() -> {
            // A call in progress must not fail because its actor is moving away. The timer ends with the activation.
            ActiveActor present = active.find(actor);
            return present != null && !placement.belongsHere(actor.type(), actor.id())
                    ? startTimer(present, timer)
                    : ownActor(actor, () -> startTimer(active.activate(actor), timer));
        });
    }

    private Mono<Void> startTimer(ActiveActor activation, ActorTimer timer) {
        ActorNames.check("timer name", timer.name());
        try {
            activation.timers(() -> router.timers(activation.key())).start(timer);
            return Mono.empty();
        } catch (IllegalArgumentException e) {
            return Mono.error(failed(ActorError.TIMER_CREATE, e));
        }
    }

    /** Timers are where their actor is. */
    private <T> Mono<T> ownActor(ActorKey actor, Supplier<Mono<T>> call) {
        return hosted(
                actor,
                ActorError.TIMER_NON_HOSTED,
                () -> Handoff.fromCaller(placement.locate(actor.type(), actor.id()), time.detachedScheduler())
                        .map(ActorLocation::isLocal)
                        .defaultIfEmpty(false)
                        .flatMap(isHere -> isHere
                                ? call.get()
                                : Mono.error(InlayException.of(ActorError.TIMER_NOT_OWNED, actor))));
    }

    @Override
    public Mono<Void> deleteTimer(ActorKey actor, String name) {
        return checked(actor, () -> {
            ActiveActor activation = active.find(actor);
            if (activation == null) {
                // The timer may go on in another instance.
                return hosting.canHost(actor.type()) ? ownActor(actor, Mono::empty) : Mono.empty();
            }
            ActorTimers timers = activation.timers();
            if (timers != null) {
                timers.stop(name);
            }
            return Mono.empty();
        });
    }

    @Override
    public Mono<List<ActorTimer>> listTimers(ActorKey actor) {
        return ownActor(
                actor,
                () -> Mono.fromSupplier(() -> {
                    ActiveActor activation = active.find(actor);
                    ActorTimers timers = activation == null ? null : activation.timers();
                    return timers == null ? List.of() : timers.list();
                }));
    }

    @Override
    public List<StuckTurn> stuckTurns() {
        return active.stuckTurns();
    }

    @Override
    public Map<ActorLocation, Set<String>> members() {
        return placement.members();
    }

    @Override
    public ActorRuntimeStatus status() {
        Map<String, Integer> counts = new TreeMap<>();
        hosting.available().forEach(type -> counts.put(type, active.count(type)));
        ActorRuntimeStatus.Phase phase = placement == DisabledPlacement.INSTANCE
                ? ActorRuntimeStatus.Phase.DISABLED
                : hosting.isStarted() ? ActorRuntimeStatus.Phase.RUNNING : ActorRuntimeStatus.Phase.INITIALIZING;
        boolean isHostReady = phase == ActorRuntimeStatus.Phase.RUNNING && placement.isReady();
        String connection = phase == ActorRuntimeStatus.Phase.INITIALIZING ? "" : placement.status();
        return new ActorRuntimeStatus(phase, isHostReady, connection, counts);
    }

    /** The names in requests. */
    static final class ActorNames {

        private static final String FORBIDDEN = "#?/\\";

        /** The normalization of a path would remove such a segment. */
        private static final Pattern DOTS_WITH_PARAMETERS = Pattern.compile("(^|/)\\.\\.?;");

        /** Fails if the method is not a valid path. */
        static void checkMethod(InvokeRequest request) {
            request.actorMethod();
            String plain = request.plainMethod();
            if (plain != null
                    && plain.indexOf(';') >= 0
                    && DOTS_WITH_PARAMETERS.matcher(plain).find()) {
                throw InlayException.of(
                        CommonError.BAD_REQUEST,
                        "invalid method: '" + plain + "' (expected: no segment that begins with '.;' or '..;')");
            }
        }

        /** Half of a surrogate pair has no encoding in UTF-8. */
        private static boolean isForbidden(int c) {
            return c < 0x20 || c == 0x7f || FORBIDDEN.indexOf(c) >= 0 || Character.getType(c) == Character.SURROGATE;
        }

        private static boolean hasForbidden(String name) {
            for (int i = 0; i < name.length(); i = name.offsetByCodePoints(i, 1)) {
                if (isForbidden(name.codePointAt(i))) {
                    return true;
                }
            }
            return false;
        }

        /** Names become parts of paths. */
        static void check(String what, @Nullable String name) {
            if (name == null) {
                throw InlayException.of(CommonError.BAD_REQUEST, "invalid " + what + ": null (expected: text)");
            }
            boolean isValid = !name.isEmpty() && !name.equals(".") && !name.equals("..") && !hasForbidden(name);
            if (!isValid) {
                throw InlayException.of(
                        CommonError.BAD_REQUEST,
                        "invalid " + what + ": '" + name
                                + "' (expected: text without # ? / \\ and control characters, not '.' or '..')");
            }
        }
    }
}
