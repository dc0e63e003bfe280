package dev.inlay.internal.workflow;

import dev.inlay.actor.ActorKey;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.telemetry.WorkflowListener;
import dev.inlay.internal.workflow.AccessPolicy.Operation;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.internal.workflow.core.WithStart;
import dev.inlay.internal.workflow.core.WorkflowException;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.workflow.CreateWorkflowInstanceRequest;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import java.util.Collection;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Enforces the {@code WorkflowAccessPolicy} resources of this application. Without any, every call is allowed. With one, a caller must be
 * authenticated by mTLS and be in this namespace, and another application can do only what a policy allows. Thread-safe.
 */
final class WorkflowAccess {

    /** All that the history of the caller says about a denial. */
    static final TaskFailureDetails FAILURE = Events.failure(Events.DENIED, Refusal.DENIED.ending());

    private static final Logger LOG = LoggerFactory.getLogger(WorkflowAccess.class);

    private final AppIdentity self;
    private final Function<ActorKey, Mono<StoredInstance>> store;
    private final WorkflowAccessPolicies policies;
    private final WorkflowListener listener;

    /** @param store reads a workflow without activating it */
    WorkflowAccess(
            AppIdentity self,
            WorkflowAccessPolicies policies,
            Function<ActorKey, Mono<StoredInstance>> store,
            WorkflowListener listener) {
        this.self = self;
        this.policies = policies;
        this.store = store;
        this.listener = listener;
    }

    private static WorkflowException denial(String reason) {
        LOG.warn("A workflow access policy has denied a call: {}", reason);
        return new WorkflowException(Refusal.DENIED, Refusal.DENIED.ending() + ": " + reason, null);
    }

    /** Only this application may pass on its reminders, because they can hold results. */
    void checkReminderFrom(@Nullable AppIdentity sender) {
        if (!policies.inForce().isEmpty() && !appIdOf(sender).equals(self.appId())) {
            throw denial("app '" + appIdOf(sender) + "' cannot deliver a reminder");
        }
    }

    private String appIdOf(@Nullable AppIdentity caller) {
        if (caller == null) {
            throw denial("the caller is not authenticated (cure: enable mTLS, which a policy needs also between the"
                    + " instances of one application)");
        } else if (!caller.namespaceOrDefault().equals(self.namespaceOrDefault())) {
            throw denial("app '" + caller.appId() + "' is in the namespace '" + caller.namespace() + "'");
        }
        return caller.appId();
    }

    /** Fails if a call is denied. False if it is to be acknowledged without an effect. */
    Mono<Boolean> admits(ActorKey actor, InvokeRequest request) {
        Collection<AccessPolicy> current = policies.inForce().values();
        return current.isEmpty()
                ? Mono.just(true)
                : Mono.defer(() -> {
                    String caller = appIdOf(callerOf(request.headers()));
                    return caller.equals(self.appId())
                            ? Mono.just(true)
                            : new ForeignCall(current, caller, actor, request).admits();
                });
    }

    private static @Nullable AppIdentity callerOf(MessageHeaders headers) {
        String appId = headers.first("dapr-caller-app-id");
        String namespace = headers.first("dapr-caller-namespace");
        return appId == null || namespace == null ? null : new AppIdentity(appId, namespace);
    }

    /** A call from another application. */
    private final class ForeignCall {

        private final Collection<AccessPolicy> inForce;
        private final String caller;
        private final ActorKey actor;
        private final InvokeRequest request;

        ForeignCall(Collection<AccessPolicy> inForce, String caller, ActorKey actor, InvokeRequest request) {
            this.inForce = inForce;
            this.caller = caller;
            this.actor = actor;
            this.request = request;
        }

        Mono<Boolean> admits() {
            return switch (request.method()) {
                case Protocol.EXECUTE ->
                    Mono.just(require(
                            Operation.RUN_ACTIVITY,
                            Reminders.taskOf(Protocol.body(request))
                                    .getTaskScheduled()
                                    .getName()));
                case Protocol.CREATE ->
                    Mono.just(require(
                            Operation.SCHEDULE,
                            Protocol.parse(CreateWorkflowInstanceRequest.parser(), request)
                                    .getStartEvent()
                                    .getExecutionStarted()
                                    .getName()));
                case Protocol.ADD_EVENT -> admits(Protocol.parse(HistoryEvent.parser(), request));
                case Protocol.PURGE, Protocol.PURGE_TREE -> requireForStored(Operation.PURGE);
                case Protocol.WAIT_FOR_STATUS -> requireForStored(Operation.GET);
                case Protocol.FORK, Protocol.RERUN -> requireForStored(Operation.RERUN);
                case Protocol.CHECK_RESULT ->
                    isCallers(Protocol.parse(HistoryEvent.parser(), request)) ? Mono.just(true) : forbidden();
                default -> forbidden();
            };
        }

        private Mono<Boolean> admits(HistoryEvent event) {
            Integer task = Events.resolvedTask(event);
            return switch (event.getEventTypeCase()) {
                case EXECUTIONTERMINATED -> requireForStored(Operation.TERMINATE);
                case EVENTRAISED -> WithStart.isPacked(event) ? forbidden() : requireForStored(Operation.RAISE);
                case EXECUTIONSUSPENDED -> requireForStored(Operation.PAUSE);
                case EXECUTIONRESUMED -> requireForStored(Operation.RESUME);
                default ->
                    task == null || event.hasTimerFired()
                            ? forbidden()
                            : store.apply(actor).map(instance -> awaitsResult(instance, task));
            };
        }

        /** A result needs no rule, but counts only from the application that was given the task. */
        private boolean awaitsResult(StoredInstance instance, int id) {
            HistoryEvent task = instance.history().openTask(id);
            boolean isAwaited = task != null && isCallers(task);
            if (!isAwaited && !instance.hasEnded() && !instance.inbox().isEmpty()) {
                // With Dapr's reminders a task begins before the commit that has it.
                throw Refusal.RETRY.exception();
            }
            return isAwaited;
        }

        private boolean isCallers(HistoryEvent task) {
            return task.getRouter().getTargetAppID().equals(caller);
        }

        private Mono<Boolean> forbidden() {
            listener.accessDecided(caller, "workflow", "invoke", false);
            return Mono.error(denial("app '" + caller + "' cannot invoke method '" + request.method() + "'"));
        }

        /** A workflow that does not exist has an empty name. */
        private Mono<Boolean> requireForStored(Operation operation) {
            return store.apply(actor)
                    .map(instance -> require(operation, instance.metadata().getName()));
        }

        private boolean require(Operation operation, String name) {
            boolean isAllowed = inForce.stream().anyMatch(policy -> policy.allows(caller, operation, name));
            boolean isActivity = operation == Operation.RUN_ACTIVITY;
            listener.accessDecided(
                    caller,
                    isActivity ? "activity" : "workflow",
                    (isActivity ? Operation.SCHEDULE : operation).toString(),
                    isAllowed);
            if (isAllowed) {
                return true;
            }
            throw denial("app '" + caller + "' "
                    + (isActivity
                            ? "schedule on activity '" + name + "'"
                            : "operation '" + operation + "' on workflow '" + name + "' (instance '" + actor.id()
                                    + "')"));
        }
    }
}
