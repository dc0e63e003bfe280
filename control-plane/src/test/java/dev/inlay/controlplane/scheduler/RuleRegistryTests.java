package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.inlay.component.AppIdentity;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RuleRegistryTests {

    private static final AppIdentity SHOP = new AppIdentity("shop", "lab");
    private static final int LARGE = 60 << 10;

    private final RuleRegistry registry = new RuleRegistry(6L * LARGE);
    private final List<String> updates = new ArrayList<>();

    private RuleRegistry.Watcher add(AppIdentity app, String instance, String ruleSet) {
        RuleRegistry.Watcher watcher = others -> updates.add(
                instance + " " + others.stream().map(ByteString::toStringUtf8).toList());
        registry.add(app, ByteString.copyFromUtf8(ruleSet), watcher);
        return watcher;
    }

    @Test
    void instancesHearOnlyOfOtherVersionsOfTheirApplicationAndANewOneIsAnsweredLast() {
        add(SHOP, "a", "old");
        add(new AppIdentity("shop", "office"), "x", "foreign");
        add(new AppIdentity("billing", "lab"), "y", "foreign");
        RuleRegistry.Watcher first = add(SHOP, "b", "new");
        registry.remove(add(SHOP, "c", "new"));
        registry.remove(first);

        assertThat(updates).containsExactly("a []", "x []", "y []", "a [new]", "b [old]", "c [old]", "a []");
    }

    @Test
    void rulesAreLimitedForAnApplicationAndForAllAndEqualOnesCountOnce() {
        RuleRegistry.Watcher first = add(SHOP, "a", "a".repeat(LARGE));
        List.of("b", "c", "d", "d").forEach(version -> add(SHOP, version, version.repeat(LARGE)));
        assertThatThrownBy(() -> add(SHOP, "e", "e".repeat(LARGE)))
                .hasMessageContaining("all versions of the application");

        AppIdentity billing = new AppIdentity("billing", "lab");
        add(billing, "x", "x".repeat(LARGE));
        assertThatThrownBy(() -> add(billing, "y", "y".repeat(LARGE))).hasMessageContaining("all applications");

        registry.remove(first);
        add(billing, "y", "y".repeat(LARGE));
        assertThat(updates).last().isEqualTo("y [" + "x".repeat(LARGE) + "]");
    }
}
