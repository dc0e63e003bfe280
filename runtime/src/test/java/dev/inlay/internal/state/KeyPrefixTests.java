package dev.inlay.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.internal.component.LogLines;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyPrefixTests {

    @ParameterizedTest
    @CsvSource({
        "namespace, '', shop||cart, true",
        "NameSpace, '', shop||cart, true",
        "namespace, default, default.shop||cart, false",
        "default.shop, '', default.shop||cart, false",
        "appid, '', shop||cart, false"
    })
    void aMissingNamespaceIsReportedAndEachCureFindsItsKeys(
            String strategy, String namespace, String key, boolean warns) {
        ComponentContext store = store(strategy, namespace);
        try (LogLines log = new LogLines(KeyPrefix.class)) {
            KeyPrefix.warnIfNamespaceIsMissing(store);
            assertThat(log.at(Level.WARN))
                    .hasSize(warns ? 1 : 0)
                    .allMatch(line -> line.contains("'default.shop||', set NAMESPACE=default"));
        }
        assertThat(KeyPrefix.of(store).add("cart")).isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({"Team, Team||cart, true", "team, team||cart, false", "AppId, shop||cart, false"})
    void capitalLettersStayAndAreReported(String strategy, String key, boolean warns) {
        ComponentContext store = store(strategy, "");
        try (LogLines log = new LogLines(KeyPrefix.class)) {
            KeyPrefix.warnIfDaprHasAnotherCase(store);
            assertThat(log.at(Level.WARN))
                    .hasSize(warns ? 1 : 0)
                    .allMatch(line -> line.contains("set keyPrefix: team"));
        }
        assertThat(KeyPrefix.of(store).add("cart")).isEqualTo(key);
    }

    private static ComponentContext store(String strategy, String namespace) {
        return new ComponentContext(
                "statestore",
                "state.scripted",
                "v1",
                ComponentMetadata.of(List.of(), Map.of("keyPrefix", strategy)),
                new AppIdentity("shop", namespace),
                TimeSource.system(),
                JsonCodec.standard());
    }
}
