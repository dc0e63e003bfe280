package dev.inlay.internal.actor.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.internal.actor.ActorType;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

/** Classes and interfaces that cannot work are rejected with the reason. */
class ActorClassTests {

    @Actor(value = "Cart", idleTimeout = "5m", reentrant = true)
    static class WithSettings {}

    @Test
    void theAnnotationHasTheSettingsOfTheType() {
        assertThat(new ActorClass(WithSettings.class).settings(Duration.ofHours(1), Duration.ofSeconds(2)))
                .isEqualTo(new ActorType("Cart", Duration.ofMinutes(5), Duration.ofSeconds(2), 32));
    }

    @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
    @interface Problem {
        String value();
    }

    @Problem("it has no actor type")
    static class WithoutAnnotation {}

    @Actor("a/b")
    @Problem("its actor type is 'a/b'")
    static class WithSlash {}

    @Actor("Cart")
    @Problem("it has 2 constructors (expected: one)")
    static class WithTwoConstructors {
        WithTwoConstructors() {}

        WithTwoConstructors(int size) {}
    }

    @Actor("Cart")
    @Problem("neither abstract nor an inner class")
    abstract static class WithoutObjects {}

    @Actor("Cart")
    @Problem("two public methods with the name add")
    static class WithOverloadedMethod {
        public void add(int item) {}

        public void add(String item) {}
    }

    @Actor("Cart")
    @Problem("two values with the key 'state' in its state (expected: @StateKey")
    static class WithTwoValues {
        WithTwoValues(ActorState<String> one, ActorState<Integer> two) {}
    }

    @Actor("Cart")
    @Problem("its state has no type")
    @SuppressWarnings("rawtypes")
    static class WithRawState {
        WithRawState(ActorState state) {}
    }

    @Actor("Cart")
    @Problem("its @Reminder method expire has 2 parameters")
    static class WithLongReminder {
        @Reminder
        void expire(int one, int two) {}
    }

    @Actor("Cart")
    @Problem("the times of its method expire: unsupported period format: often")
    static class WithWrongPeriod {
        @Reminder(period = "often")
        void expire() {}
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                WithoutAnnotation.class,
                WithSlash.class,
                WithTwoConstructors.class,
                WithoutObjects.class,
                WithOverloadedMethod.class,
                WithTwoValues.class,
                WithRawState.class,
                WithLongReminder.class,
                WithWrongPeriod.class
            })
    void aClassThatCannotWorkIsRejected(Class<?> type) {
        assertThatThrownBy(() -> new ActorClass(type))
                .isInstanceOf(InvalidActorException.class)
                .hasMessageStartingWith(type.getName() + " cannot be used as an actor: ")
                .hasMessageContaining(type.getAnnotation(Problem.class).value());
    }

    @Actor("Cart")
    static class AnotherCart {}

    @Test
    void twoClassesCannotHaveTheSameActorType() {
        assertThatThrownBy(() -> new LocalActors(WithSettings.class, AnotherCart.class))
                .hasMessageContaining("its actor type 'Cart' is also that of " + WithSettings.class.getName());
    }

    interface Overloaded {
        void add(int item);

        void add(String item);
    }

    @SuppressWarnings("rawtypes")
    interface Untyped {
        Flux items();
    }

    @Test
    void anInterfaceThatCannotWorkIsRejected() {
        LocalActors actors = new LocalActors();
        assertThatThrownBy(() -> actors.client.proxy(Overloaded.class, "1"))
                .hasMessageContaining("Overloaded has two methods with the name add");
        assertThatThrownBy(() -> actors.client.proxy(Untyped.class, "1"))
                .hasMessageContaining("does not say what it returns");
        assertThatThrownBy(() -> actors.client.proxy(String.class, "1"))
                .hasMessageContaining("java.lang.String is a class (expected: an interface");
    }

    @Actor("Cart")
    static class WithDays {
        @Reminder(dueTime = "7d")
        void expire() {}
    }

    @Test
    void acceptsDaysAndPlaceholders() {
        assertThat(new ActorClass(WithDays.class)
                        .reminders()
                        .schedules()
                        .get("expire")
                        .dueTime())
                .isEqualTo("168h");
        assertThat(ActorClass.of(WithDays.class, text -> text.replace("7d", "PT5M"))
                        .reminders()
                        .schedules()
                        .get("expire")
                        .dueTime())
                .isEqualTo("PT5M");
    }
}
