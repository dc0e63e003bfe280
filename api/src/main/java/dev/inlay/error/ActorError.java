package dev.inlay.error;

/** The errors of actors. */
public enum ActorError implements ErrorCode {
    /**
     * Actors need placement, which assigns actors to instances, and the application has none.
     *
     * <p>Start the sidecar with {@code --placement-host-address} and the address of the placement service, or with the value
     * {@code local} if all actors may be in this instance. With the starter, actors need no placement service.
     */
    NO_PLACEMENT(
            "ERR_ACTOR_NO_PLACEMENT",
            Category.ACTOR,
            400,
            GrpcStatus.UNAVAILABLE,
            "placement service is not configured"),
    /**
     * No state store is configured for actors.
     *
     * <p>Add {@code actorStateStore} with the value {@code "true"} to the metadata of one state store. It must have the
     * capability {@code ACTOR}, which is shown by
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     */
    NO_STATE_STORE(
            "ERR_ACTOR_RUNTIME_NOT_FOUND",
            Category.ACTOR,
            500,
            GrpcStatus.INTERNAL,
            "the state store is not configured to use the actor runtime. Have you set the - name: actorStateStore value:"
                    + " \"true\" in your state store component file?"),
    /**
     * No instance hosts the actor type.
     *
     * <p>Check the spelling of the type, and that an application that hosts it is running: its type is in
     *
     * <pre>{@code curl localhost:3500/v1.0/metadata}</pre>
     */
    NO_ADDRESS(
            "ERR_ACTOR_NO_ADDRESS",
            Category.ACTOR,
            404,
            GrpcStatus.FAILED_PRECONDITION,
            "did not find address for actor '%s'"),
    /**
     * The method of the actor failed, or the actor could not be called.
     *
     * <p>The end of the text is the error of the application or of the connection to its instance.
     */
    INVOKE("ERR_ACTOR_INVOKE_METHOD", Category.ACTOR, 500, GrpcStatus.INTERNAL, "error invoke actor method: %s"),
    /**
     * An actor was called by a chain of calls that it had started itself, more often than its type allows.
     *
     * <p>Look for an endless recursion between actors. If there is none, raise {@code maxStackDepth} in the application's
     * reentrancy settings.
     */
    STACK_DEPTH(
            "ERR_ACTOR_STACK_DEPTH",
            Category.ACTOR,
            500,
            GrpcStatus.RESOURCE_EXHAUSTED,
            "maximum stack depth exceeded"),
    /**
     * A call came back to an actor that waits for it, and that is not reentrant. It could never have begun.
     *
     * <p>The text names the actors of the cycle. Return what the first actor needs as a result, call it from a timer or reminder,
     * or make its type reentrant.
     */
    CALL_CYCLE(
            "ERR_ACTOR_CALL_CYCLE",
            Category.ACTOR,
            500,
            GrpcStatus.FAILED_PRECONDITION,
            "actor call cycle: %s; the first actor waits for this call (cure: make its type reentrant, or do not call it back)",
            Reason.of("INLAY_ACTOR_CALL_CYCLE")),
    /**
     * The actor did not finish a call within the call timeout of its type. The call may have been executed, or may still be.
     *
     * <p>The log of the actor's instance names the turn that took too long. Make it faster, or raise the call timeout.
     */
    CALL_TIMEOUT(
            "ERR_ACTOR_CALL_TIMEOUT",
            Category.ACTOR,
            504,
            GrpcStatus.DEADLINE_EXCEEDED,
            "actor call timeout: '%s' did not respond within %s; the call may have been executed",
            Reason.of("INLAY_ACTOR_CALL_TIMEOUT")),
    /**
     * The calls in progress or the timers, of one actor or of all, or the active actors hold as much memory as they may. The request
     * was not executed.
     *
     * <p>Retry later, and look for a stuck turn in the log. If the load is normal, spread it over more actors, or raise the heap,
     * of which the limits are a share.
     */
    OVERLOADED(
            "ERR_ACTOR_OVERLOADED",
            Category.ACTOR,
            429,
            GrpcStatus.RESOURCE_EXHAUSTED,
            "actor overloaded: '%s' is refused, because %s would hold more than %s bytes (cure: retry later, or raise the heap)",
            Reason.of("INLAY_ACTOR_OVERLOADED")),
    /**
     * Several applications of a cluster host an actor type of this name, and the caller is none of them. The call was not made.
     *
     * <p>Choose the application with {@code actors.ofApplication("shop")}, or over HTTP with the header {@code inlay-actor-app-id}.
     * Or give the types different names, which does not take their state along.
     */
    TYPE_AMBIGUOUS(
            "ERR_ACTOR_TYPE_AMBIGUOUS",
            Category.ACTOR,
            409,
            GrpcStatus.FAILED_PRECONDITION,
            "the actor type '%s' is hosted by several applications: %s (cure: choose one with ActorClient.ofApplication, or with the"
                    + " header inlay-actor-app-id)",
            Reason.of("INLAY_ACTOR_TYPE_AMBIGUOUS")),
    /**
     * The state of an actor was to be changed by a turn that has ended, or that the runtime has given up after a timeout or because
     * the actor moved. Nothing was written, since other calls may have changed the state in the meantime.
     *
     * <p>Let the method fail, and retry the call. Save the state before the method responds.
     */
    TURN_OVER(
            "ERR_ACTOR_TURN_OVER",
            Category.ACTOR,
            409,
            GrpcStatus.ABORTED,
            "the turn of actor '%s' is over; its state was not changed",
            Reason.of("INLAY_ACTOR_TURN_OVER")),
    /**
     * The state of an actor can be changed only where the actor is active, and it is not active in this instance.
     *
     * <p>Change the state from within a method of the actor.
     */
    INSTANCE_MISSING(
            "ERR_ACTOR_INSTANCE_MISSING", Category.ACTOR, 400, GrpcStatus.INTERNAL, "actor instance is missing"),
    /**
     * The actor was activated in another instance while this one was still working, for example because this one was cut off
     * for a while. Or the state store has lost the actor's last changes in a failover or a restore. Nothing was written.
     *
     * <p>Retry the call: it reaches the new instance, which has the current state. {@code docs/actors.md} explains
     * when this occurs.
     */
    ACTIVATION_LOST(
            "ERR_ACTOR_ACTIVATION_LOST",
            Category.ACTOR,
            409,
            GrpcStatus.ABORTED,
            "actor '%s' is active in another instance; its state was not changed",
            Reason.of("INLAY_ACTOR_ACTIVATION_LOST")),
    /**
     * The state of an actor could not be read.
     *
     * <p>The end of the text is the message of the state store: check the address in its manifest, and that it runs.
     */
    STATE_GET("ERR_ACTOR_STATE_GET", Category.ACTOR, 500, GrpcStatus.INTERNAL, "error getting actor state: %s"),
    /**
     * The state of an actor was not changed.
     *
     * <p>The end of the text is the message of the state store: check the address in its manifest, and that it runs.
     */
    STATE_SAVE(
            "ERR_ACTOR_STATE_TRANSACTION_SAVE",
            Category.ACTOR,
            500,
            GrpcStatus.INTERNAL,
            "error saving actor transaction state: %s"),
    /**
     * The reminder was not created.
     *
     * <p>The end of the text says why: a time that cannot be read, or a scheduler that cannot be reached.
     */
    REMINDER_CREATE(
            "ERR_ACTOR_REMINDER_CREATE", Category.ACTOR, 500, GrpcStatus.INTERNAL, "error creating actor reminder: %s"),
    /**
     * The reminder could not be read.
     *
     * <p>The end of the text is the message of the scheduler: check its address, and that it runs.
     */
    REMINDER_GET(
            "ERR_ACTOR_REMINDER_GET", Category.ACTOR, 500, GrpcStatus.INTERNAL, "error getting actor reminder: %s"),
    /**
     * The reminder was not deleted.
     *
     * <p>The end of the text is the message of the scheduler: check its address, and that it runs.
     */
    REMINDER_DELETE(
            "ERR_ACTOR_REMINDER_DELETE", Category.ACTOR, 500, GrpcStatus.INTERNAL, "error deleting actor reminder: %s"),
    /**
     * The actor has no reminder with this name.
     *
     * <p>It was never created, has been deleted, or has been delivered for the last time.
     */
    REMINDER_NOT_FOUND(
            "ERR_ACTOR_REMINDER_NOT_FOUND", Category.ACTOR, 404, GrpcStatus.NOT_FOUND, "actor reminder not found: %s"),
    /**
     * The actor has a reminder with this name, and the request does not allow to replace it.
     *
     * <p>Choose another name, or set {@code overwrite} to {@code true}.
     */
    REMINDER_EXISTS(
            "ERR_ACTOR_REMINDER_ALREADY_EXISTS",
            Category.ACTOR,
            409,
            GrpcStatus.ALREADY_EXISTS,
            "actor reminder already exists: %s"),
    /**
     * Only an application that hosts an actor type can work with its reminders.
     *
     * <p>Create the reminder from within the actor, by a method that others call.
     */
    REMINDER_NON_HOSTED(
            "ERR_ACTOR_REMINDER_NON_HOSTED",
            Category.ACTOR,
            403,
            GrpcStatus.PERMISSION_DENIED,
            "operations on actor reminders are only possible on hosted actor types"),
    /**
     * The timer was not created.
     *
     * <p>The end of the text says why, for example a time that cannot be read.
     */
    TIMER_CREATE("ERR_ACTOR_TIMER_CREATE", Category.ACTOR, 500, GrpcStatus.INTERNAL, "error creating actor timer: %s"),
    /**
     * The actor has no timer with this name.
     *
     * <p>Timers end when the actor is deactivated. Use a reminder for what must not be lost.
     */
    TIMER_NOT_FOUND(
            "ERR_ACTOR_TIMER_NOT_FOUND", Category.ACTOR, 404, GrpcStatus.NOT_FOUND, "actor timer not found: %s"),
    /**
     * Only an application that hosts an actor type can work with its timers.
     *
     * <p>Create the timer from within the actor, by a method that others call.
     */
    TIMER_NON_HOSTED(
            "ERR_ACTOR_TIMER_NON_HOSTED",
            Category.ACTOR,
            403,
            GrpcStatus.PERMISSION_DENIED,
            "operations on actor timers are only possible on hosted actor types"),
    /**
     * The actor is in another instance, and so are its timers.
     *
     * <p>Create the timer from within the actor, by a method that others call.
     */
    TIMER_NOT_OWNED(
            "ERR_ACTOR_TIMER_NOT_OWNED",
            Category.ACTOR,
            403,
            GrpcStatus.PERMISSION_DENIED,
            "actor '%s' is not in this instance, so neither are its timers"),
    /**
     * Actor types whose names start with {@code dapr.internal.} belong to workflows.
     *
     * <p>Use another name for your actor type.
     */
    TYPE_RESERVED(
            "ERR_ACTOR_TYPE_RESERVED",
            Category.ACTOR,
            403,
            GrpcStatus.PERMISSION_DENIED,
            "actor type \"%s\" is reserved for the Dapr workflow runtime; direct actor API access is not permitted"),
    /**
     * The instance is stopping.
     *
     * <p>Retry the call: another instance will host the actor.
     */
    RUNTIME_CLOSED("ERR_ACTOR_RUNTIME_CLOSED", Category.ACTOR, 503, GrpcStatus.UNAVAILABLE, "actor runtime is closed");

    private final Row row;

    ActorError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, null);
    }

    ActorError(String code, Category category, int httpStatus, GrpcStatus grpcStatus, String text, Reason reason) {
        this.row = new Row(code, category, httpStatus, grpcStatus, text, reason);
    }

    @Override
    public Row row() {
        return row;
    }
}
