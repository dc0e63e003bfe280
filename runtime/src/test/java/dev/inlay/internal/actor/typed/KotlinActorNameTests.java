package dev.inlay.internal.actor.typed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.schedule.JobData;
import kotlin.Metadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The names of an actor do not depend on the module in which Kotlin has compiled it. */
class KotlinActorNameTests {

    private static final ActorKey ANN = new ActorKey("Customer", "ann");

    /** What the compiler makes of two {@code internal} functions in the module {@code shop}. */
    @Actor("Customer")
    @Metadata(d2 = {"visit", "greet"})
    static class Customer {

        private final ActorState<Integer> greetings;

        Customer(ActorState<Integer> greetings) {
            this.greetings = greetings;
        }

        public int visit$shop() {
            return greetings.update(0, count -> count);
        }

        @Reminder(dueTime = "1h")
        public void greet$shop() {
            greetings.update(0, count -> count + 1);
        }
    }

    private final LocalActors actors = new LocalActors(Customer.class);

    @ParameterizedTest
    @ValueSource(strings = {"", "$shop", "$former_module"})
    void aMethodAndAReminderAnswerToTheirNameWithAnyModule(String suffix) {
        assertThat(actors.call(ANN, "visit" + suffix, "")).isEqualTo("0");
        assertThat(actors.reminders).containsOnlyKeys("greet");

        actors.host()
                .trigger(ANN, ActorTrigger.reminder("greet" + suffix, JobData.NONE))
                .block(LocalActors.LIMIT);

        assertThat(actors.call(ANN, "visit", "")).isEqualTo("1");
    }

    @Test
    void aReminderThatWasCreatedWithAMangledNameIsNotCreatedAgain() {
        actors.put(ANN, "state", "1");
        actors.put(ANN, "inlay-reminders", "{\"greet$former_module\":[\"1h\",\"\",\"\"]}");

        actors.call(ANN, "visit", "");

        assertThat(actors.reminders).isEmpty();
    }
}
