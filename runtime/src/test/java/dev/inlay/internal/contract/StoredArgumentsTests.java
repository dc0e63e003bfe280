package dev.inlay.internal.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.inlay.internal.contract.Deployments.Instance;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredArgumentsTests {

    /** Versions of one method. */
    interface Refunds {
        void whole(long order);

        void partial(long order, int cents);

        void inFront(String reason, long order, int cents);

        void swapped(int cents, long order);

        void renamed(long order, int amount);

        void aliased(long order, @JsonAlias("cents") int amount);

        @JsonIgnoreProperties("cents")
        void replaced(long order, int percent);

        @JsonIgnoreProperties("cents")
        void givenUp(long order);

        void restored(long order, @JsonAlias("cents") int cents);

        void delayed(long order, Duration cents);
    }

    private final Deployments deployments = new Deployments();

    private Instance start(String version) {
        return deployments.start(Refunds.class, version);
    }

    @Test
    void eachArgumentReachesItsOwnParameter() {
        Instance old = start("partial").stop();

        assertThat(start("swapped").stop().arguments(old, "7", "500")).containsExactly("500", "7");
        assertThat(start("inFront").stop().arguments(old, "7", "500")).containsExactly("-", "7", "500");
        assertThat(start("aliased").stop().arguments(old, "7", "500")).containsExactly("7", "500");
    }

    @Test
    void aRemovedParameterIsDroppedAtOnce() {
        Instance old = start("partial");

        assertThat(start("whole").arguments(old, "7", "500")).containsExactly("7");
    }

    @Test
    void anOldInstanceLeavesANewArgumentToTheInstanceThatHasItsParameter() {
        Instance old = start("whole");
        Instance next = start("partial");

        NotUnderstoodException left =
                catchThrowableOfType(NotUnderstoodException.class, () -> old.arguments(next, "7", "500"));

        assertThat(left.isUnderstoodByPeer()).isTrue();
        assertThat(left).hasMessageContaining("the parameter 'cents'").hasMessageNotContaining("500");
        assertThat(next.hasWaitedForAll).isTrue();
        next.stop();
        assertThat(catchThrowableOfType(NotUnderstoodException.class, () -> old.arguments(next, "7", "500"))
                        .isUnderstoodByPeer())
                .isFalse();
    }

    @Test
    void afterARollbackANewArgumentWaitsUntilTheCodeHasItOrGivesItUp() {
        start("whole").stop();
        Instance next = start("partial").stop();
        Instance back = start("whole");

        assertThatThrownBy(() -> back.arguments(next, "7", "500"))
                .hasMessageContaining("deploy the newer version")
                .hasMessageContaining("annotate the method with @JsonIgnoreProperties(\"cents\")");
        assertThat(back.contracts.waiting()).singleElement().satisfies(wait -> {
            assertThat(wait.name()).isEqualTo("work");
            assertThat(wait.isUnderstoodByPeer()).isFalse();
        });
        assertThat(start("givenUp").arguments(next, "7", "500")).containsExactly("7");
    }

    @Test
    void oldCodeGetsNoZeroForAParameterThatANewerVersionHasRemoved() {
        Instance old = start("partial");
        Instance next = start("whole").stop();

        assertThatThrownBy(() -> old.arguments(next, "7"))
                .hasMessageContainingAll("lacks the parameter 'cents'", "@JsonAlias(\"cents\")");
        assertThat(start("restored").arguments(next, "7")).containsExactly("7", "-");
    }

    @Test
    void aParameterThatLooksRenamedWaitsUntilTheCodeSaysWhatItIs() {
        Instance old = start("partial").stop();

        assertThatThrownBy(() -> start("renamed").stop().arguments(old, "7", "500"))
                .hasMessageContaining("annotate the new parameter with @JsonAlias(\"cents\")");
        assertThat(start("replaced").arguments(old, "7", "500")).containsExactly("7", "-");
    }

    @Test
    void aParameterThatWasRemovedOnItsOwnIsNotTakenForALaterOne() {
        Instance old = start("partial").stop();
        start("whole").stop();

        assertThat(start("renamed").arguments(old, "7", "500")).containsExactly("7", "-");
    }

    @Test
    void aNumberDoesNotBecomeADuration() {
        Instance old = start("partial").stop();

        assertThatThrownBy(() -> start("delayed").arguments(old, "7", "500"))
                .hasMessageContaining("the parameter 'cents' was stored as int, and does not fit Duration");
    }

    @Test
    void aCallWithoutAStampIsBoundByPosition() {
        start("partial").stop();

        assertThat(start("renamed").arguments(null, "7", "500", "true")).containsExactly("7", "500");
        assertThat(start("renamed").arguments(null, "7")).containsExactly("7", "-");
    }

    @Test
    void withoutAMemberListAStampMakesTheInstanceReadTheHistoryOnce() {
        deployments.hasMemberList = false;
        Instance old = start("whole");
        Instance next = start("partial");
        int before = deployments.reads.get();

        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> old.arguments(next, "7", "500")).isInstanceOf(NotUnderstoodException.class);
        }

        assertThat(deployments.reads).hasValue(before + 1);
    }

    @Test
    void withoutAHistoryTheStampStillBindsTheArguments() {
        deployments.failure = new UnsupportedOperationException("Dapr's scheduler");
        Instance old = start("partial").stop();

        assertThat(start("swapped").arguments(old, "7", "500")).containsExactly("500", "7");
        assertThat(start("inFront").arguments(old, "7", "500")).containsExactly("-", "7", "500");
        assertThatThrownBy(() -> start("whole").arguments(old, "7", "500")).hasMessageContaining("'cents'");
        assertThatThrownBy(() -> start("renamed").arguments(old, "7", "500"))
                .isInstanceOf(NotUnderstoodException.class);
    }

    @Test
    void aMethodWithAFormerNameKnowsTheShapesOfThatName() {
        Instance old = start("partial").stop();
        Declaration moved = Deployments.task(Refunds.class, "delayed");
        Instance next = deployments.start(
                new Declaration(moved.kind(), "moved", List.of("work"), moved.method(), moved.parameters(), null));

        assertThatThrownBy(() -> next.arguments(old, "7", "500")).hasMessageContaining("Duration");
        assertThat(next.contracts.undeclared().block()).isEmpty();
    }
}
