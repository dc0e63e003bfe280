package dev.inlay.internal.actor.typed;

import dev.inlay.actor.Reminder;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.contract.ContractReader;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.Declaration;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.internal.schedule.JobData;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The entries of actor classes in the application's contract. Those of values and reminders are named as {@code Cart/expire}. Thread-safe. */
final class ActorContracts {

    private final @Nullable Contracts contracts;
    private final IdentityHashMap<StateType, ContractReader> values = new IdentityHashMap<>();
    private final IdentityHashMap<ActorMethod, ContractReader> reminders = new IdentityHashMap<>();

    /** @param contracts null for actors without a runtime */
    ActorContracts(Collection<ActorClass> types, @Nullable Contracts contracts, JsonCodec codec) {
        this.contracts = contracts;
        if (contracts == null) {
            return;
        }
        for (ActorClass type : types) {
            contracts.declare(Declaration.of(WorkKind.ACTOR, type.name()), codec);
            for (StateType value : type.constructor().values()) {
                Declaration declaration = Declaration.of(WorkKind.ACTOR_STATE, name(type.name(), value.key()));
                values.put(value, contracts.declare(declaration.withValue(value.type()), codec));
            }
            type.reminders()
                    .methods()
                    .forEach((name, method) ->
                            reminders.put(method, contracts.declare(reminder(type.name(), name, method), codec)));
        }
    }

    private static Declaration reminder(String type, String name, ActorMethod method) {
        Reminder annotation = Objects.requireNonNull(method.declared().getAnnotation(Reminder.class));
        Declaration declaration = Declaration.of(WorkKind.REMINDER, name(type, name))
                .withFormerNames(Stream.of(annotation.formerNames())
                        .map(former -> name(type, former))
                        .toList());
        return method.parameters().isEmpty() || method.parameters().get(0) == byte[].class
                ? declaration
                : declaration.withValue(method.parameters().get(0));
    }

    /** The name of an actor type has no slash. */
    private static String name(String type, String part) {
        return type + "/" + part;
    }

    /** Completes when the readers know the versions that can have written what has been loaded. Fails after the rename of a type or a key. */
    Mono<Void> whenCurrent() {
        return contracts == null
                ? Mono.empty()
                : contracts.whenCurrent(List.of()).doOnSuccess(_ -> contracts.checkNamesOfActors());
    }

    /** Null without a runtime. */
    @Nullable ContractReader reader(StateType value) {
        return values.get(value);
    }

    /** Fails with {@link dev.inlay.internal.contract.NotUnderstoodException} if the method would misread the data. */
    Mono<Void> checkData(ActorMethod reminder, JobData data) {
        ContractReader reader = reminders.get(reminder);
        return reader == null || reader.readsAllValues()
                ? Mono.empty()
                : Mono.defer(() -> reader.value(null, ReminderData.toJson(data)));
    }

    boolean isReminderOfPeer(String type, String name) {
        return contracts != null && contracts.isHandledByPeer(WorkKind.REMINDER, name(type, name));
    }
}
