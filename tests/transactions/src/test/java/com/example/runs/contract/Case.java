package com.example.runs.contract;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** One row of the contract's table, with what the manual promises for it. */
record Case(Kind kind, Returns returns, Cause cause, Place place) {
    enum Kind {
        TASK,
        JOB,
        SCHEDULED,
        ACTIVITY,
        LISTENER,
        BINDING,
        REMINDER,
        ACTOR
    }

    /** A method with a future has its transaction on its own thread, as Inlay sees no other. Without one, another thread does the work. */
    enum Returns {
        PLAIN,
        ASYNC,
        STAGE,
        FUTURE,
        MONO
    }

    enum Cause {
        TIMEOUT,
        CANCELLATION,
        SHUTDOWN,
        LOST_CLAIM
    }

    /** Where the transaction begins. */
    enum Place {
        NONE,
        METHOD,
        SERVICE,
        NESTED
    }

    static List<Case> allFor(Cause cause) {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.of(Returns.values())
                        .flatMap(returns ->
                                Stream.of(Place.values()).map(place -> new Case(kind, returns, cause, place))))
                .filter(each -> each.whyImpossible() == null)
                .toList();
    }

    private String whyImpossible() {
        if (returns == Returns.MONO && place != Place.NONE) {
            return "a reactive method must not block in JDBC or JPA";
        } else if (cause == Cause.CANCELLATION && !hasAttempts()) {
            return "only jobs and workflows can be cancelled";
        } else if (cause == Cause.LOST_CLAIM && !isJob()) {
            return "only the run of a job holds a claim";
        } else if (kind == Kind.ACTIVITY && returns == Returns.FUTURE) {
            return "an activity with a plain future is refused at the start";
        } else if (kind == Kind.ACTIVITY && place == Place.METHOD && returns == Returns.STAGE) {
            return "a transactional activity with a future is refused at the start";
        } else if ((kind == Kind.TASK || kind == Kind.SCHEDULED)
                && place == Place.METHOD
                && (returns == Returns.STAGE || returns == Returns.FUTURE)) {
            return "a durable transactional method with a future is refused at the start";
        } else if (kind == Kind.ACTOR && returns == Returns.ASYNC) {
            return "the call of an actor is no background work, so it has ended when the executor has the task";
        } else if (returns == Returns.STAGE && place == Place.NONE && !hasAttempts()) {
            return "the work behind a stage gets no interrupt, and only jobs and activities have a context to ask";
        }
        return null;
    }

    boolean isJob() {
        return kind == Kind.TASK || kind == Kind.JOB || kind == Kind.SCHEDULED;
    }

    /** Whether the method has a context with the number of its attempt, and a timeout of its own. */
    boolean hasAttempts() {
        return isJob() || kind == Kind.ACTIVITY;
    }

    /** The caller of an actor gets an error instead. */
    boolean isRepeated() {
        return cause != Cause.CANCELLATION && kind != Kind.ACTOR;
    }

    /** Inlay cannot see the end of the work behind a cancelled future or subscription. */
    boolean hasVisibleEnd() {
        return place != Place.NONE || (returns != Returns.FUTURE && returns != Returns.MONO);
    }

    /** The timeout of a resiliency policy or of an actor does not wait. */
    boolean isAwaited() {
        return hasVisibleEnd() && (cause != Cause.TIMEOUT || hasAttempts());
    }

    int rowsOfOneRun() {
        return switch (place) {
            case NONE -> 0;
            case METHOD, SERVICE -> 1;
            case NESTED -> 2;
        };
    }

    String method() {
        return returns.name().toLowerCase(Locale.ROOT) + (place == Place.METHOD ? "Transactional" : "");
    }

    String id() {
        return kind + "-" + returns + "-" + place + "-" + cause;
    }
}
