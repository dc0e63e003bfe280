package dev.inlay.formats.bakery;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;

/** An actor whose declared reminders have been edited. */
@Actor("Card")
class Card {

    private final ActorState<Integer> stamps;
    private final Calls calls;

    Card(ActorState<Integer> stamps, Calls calls) {
        this.stamps = stamps;
        this.calls = calls;
    }

    public int stamp() {
        return stamps.update(0, before -> before + 1);
    }

    /** The writer had {@code dueTime = "30d"}. */
    @Reminder(dueTime = "1d")
    void expire() {
        calls.add("card", "expire");
    }

    /** The writer had {@code dueTime = "1h"}, and has made that call. */
    @Reminder(dueTime = "2h")
    void welcome() {
        calls.add("card", "welcome");
    }
}
