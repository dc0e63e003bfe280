package dev.inlay.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

class EndedConnectionTests {

    @Test
    void aSpringWithOtherPrivateNamesFailsTheStart() {
        assertThatIllegalStateException()
                .isThrownBy(() -> EndedConnection.requireCallersOfListeners(Object.class))
                .withMessageContainingAll("might not be committed", "upgrade Inlay");
    }
}
