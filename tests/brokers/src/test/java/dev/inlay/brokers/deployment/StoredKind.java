package dev.inlay.brokers.deployment;

/**
 * A kind of stored work, as the source of a {@link Shop.Department}. Each stores a value, and reads it only after its release.
 *
 * <p>In the source, {@code X} is the name of the case, and {@code XValue} a record with the changing components. {@code PARAMETERS} are the same
 * as parameters, and {@code ARGUMENTS} their values. {@code FIELDS} and {@code NAMES} describe what has arrived in a record or in the parameters.
 */
enum StoredKind {
    TASK_FIELD(true, """
            class X extends Shop.Department {
                public String store(String id) { return jobs().enqueue(X.class, x -> x.run(id, new XValue(ARGUMENTS)), later(id)); }
                public void release(String id, String task) { jobs().runNow(task); }
                @Durable(attempts = 1) public void run(String id, XValue value) { note(id, FIELDS); }
            }"""),
    TASK_PARAMETERS(true, """
            class X extends Shop.Department {
                public String store(String id) { return jobs().enqueue(X.class, x -> x.run(id, ARGUMENTS), later(id)); }
                public void release(String id, String task) { jobs().runNow(task); }
                @Durable(attempts = 1) public void run(String id, PARAMETERS) { note(id, NAMES); }
            }"""),
    JOB(true, """
            class X extends Shop.Department {
                public String store(String id) { jobs().schedule(id, JobOptions.after(Duration.ofDays(1)), new XValue(ARGUMENTS)); return ""; }
                public void release(String id, String none) { jobs().runNow(id); }
                @Job(value = "X-*", attempts = 1) public void run(@JobName String id, XValue value) { note(id, FIELDS); }
            }"""),
    EVENT(true, """
            record XMessage(String id, XValue value) {}
            class X extends Shop.Department {
                public String store(String id) { return toJson(new XMessage(id, new XValue(ARGUMENTS))); }
                public void release(String id, String json) { publish("X", json); }
                @Topic(name = "X") public void run(XMessage event) { XValue value = event.value(); note(event.id(), FIELDS); }
            }"""),
    ACTOR_STATE(false, """
            @Actor("X") class XActor {
                final ActorState<XValue> state;
                XActor(ActorState<XValue> state) { this.state = state; }
                public void save() { state.set(new XValue(ARGUMENTS)); }
                public String read() { XValue value = state.get().orElseThrow(); return FIELDS; }
            }
            class X extends Shop.Department {
                public String store(String id) { call("X", id, "save"); return ""; }
                public void release(String id, String none) { note(id, call("X", id, "read")); }
            }"""),
    REMINDER(false, """
            @Actor("X") class XActor {
                final ActorContext actor; final X department;
                XActor(ActorContext actor, X department) { this.actor = actor; this.department = department; }
                public void save() { actor.createReminder("due", Schedule.after(Duration.ofDays(1)), new XValue(ARGUMENTS)); }
                @Reminder void due(XValue value) { department.note(actor.id(), FIELDS); }
            }
            class X extends Shop.Department {
                public String store(String id) { call("X", id, "save"); return ""; }
                public void release(String id, String none) { makeDue(id); }
            }"""),
    WORKFLOW_FIELD(true, workflow("""
            @Run public void run(String id, XValue value) { flow.await(() -> isReleased); desk.note(id, FIELDS); }""", "", "w.run(id, new XValue(ARGUMENTS))", "")),
    WORKFLOW_PARAMETERS(true, workflow("""
            @Run public void run(String id, PARAMETERS) { flow.await(() -> isReleased); desk.note(id, NAMES); }""", "", "w.run(id, ARGUMENTS)", "")),
    SIGNAL(true, workflow("""
            String paid;
            @Signal public void pay(PARAMETERS) { paid = NAMES; }
            @Run public void run(String id) { flow.await(() -> isReleased); desk.note(id, paid); }""", "", "w.run(id)", "workflows().signal(XFlow.class, id, w -> w.pay(ARGUMENTS));")),
    ACTIVITY_RESULT(false, workflow("""
            @Run public void run(String id) { XValue value = desk.quote(); desk.quoted(id); flow.await(() -> isReleased); desk.note(id, FIELDS); }""", """
            public XValue quote() { return new XValue(ARGUMENTS); }
            public void quoted(String id) { department.begin(id); }""", "w.run(id)", "requireBegun(id);")),
    ACTIVITY_PARAMETERS(false, workflow("""
            @Run public void run(String id) { desk.charge(id, ARGUMENTS); }""", """
            public void charge(String id, PARAMETERS) { department.begin(id); department.awaitRelease(id); department.note(id, NAMES); }""", "w.run(id)", "requireBegun(id);"));

    private final boolean isWrittenByCaller;
    private final String source;

    StoredKind(boolean isWrittenByCaller, String source) {
        this.isWrittenByCaller = isWrittenByCaller;
        this.source = source;
    }

    private static String workflow(String methods, String activities, String start, String afterStart) {
        return """
                @Activities class XDesk {
                    final X department;
                    XDesk(X department) { this.department = department; }
                    public void note(String id, String values) { department.note(id, values); }
                    %s
                }
                @Workflow("X") class XFlow {
                    final WorkflowContext flow; final XDesk desk; boolean isReleased;
                    XFlow(WorkflowContext flow, XDesk desk) { this.flow = flow; this.desk = desk; }
                    @Signal public void release() { isReleased = true; }
                    %s
                }
                class X extends Shop.Department {
                    public String store(String id) { workflows().start(XFlow.class, StartOptions.withId(id).unlessExists(), w -> %s); %s return ""; }
                    public void release(String id, String none) { workflows().signal(XFlow.class, id, XFlow::release); }
                }""".formatted(activities, methods, start, afterStart);
    }

    /** Otherwise the instance that hosts an actor or a workflow writes the value. */
    boolean isWrittenByCaller() {
        return isWrittenByCaller;
    }

    /** Whether old code goes on with the fields that it has, where a newer version has added or removed one. */
    boolean readsInPart() {
        return this == EVENT || this == ACTOR_STATE;
    }

    String source() {
        return source;
    }
}
