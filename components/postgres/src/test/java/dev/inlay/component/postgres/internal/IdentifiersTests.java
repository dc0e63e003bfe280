package dev.inlay.component.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class IdentifiersTests {

    static List<Arguments> limits() {
        return List.of(
                Arguments.of(new PostgresLockStoreFactory(), 58, 50),
                Arguments.of(new PostgresBrokerFactory(), 44, 36),
                Arguments.of(new PostgresClusterStoreFactory(), 51, 37));
    }

    @ParameterizedTest
    @MethodSource("limits")
    void aPrefixWithWhichNamesCollideIsRefused(ComponentFactory factory, int tooLong, int advised) {
        TestManifest manifest = TestManifest.of(factory).with("host", "db");

        assertThatThrownBy(() -> manifest.with("tablePrefix", "shop." + "x".repeat(tooLong))
                        .create(Component.class))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContainingAll("tablePrefix", "at most " + advised);
        assertThatThrownBy(() -> manifest.with("tablePrefix", "1_").create(Component.class))
                .hasMessageContaining("no digit first");
        Calls.await(manifest.with("tablePrefix", "shop." + "x".repeat(tooLong - 1))
                .create(Component.class)
                .close());
    }

    @Test
    void aChannelIsCutAsTheServerCutsIt() {
        assertThat(BrokerSchema.withPrefix("s".repeat(60) + ".inlay_").channel())
                .isEqualTo("s".repeat(60) + "_in");
        assertThat(Identifiers.truncate("ä".repeat(40))).isEqualTo("ä".repeat(31));
    }
}
