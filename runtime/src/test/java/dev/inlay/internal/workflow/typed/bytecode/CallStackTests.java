package dev.inlay.internal.workflow.typed.bytecode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.workflow.programs.CallShapes;
import dev.inlay.workflow.programs.CallShapes.Till;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class CallStackTests {

    private static final Map<String, Object> RESULTS =
            Map.of("price", 1, "count", (byte) 1, "name", "1", "later", Mono.just("1"));

    private final List<CallStack> stacks = new ArrayList<>();
    private final CallShapes shapes = new CallShapes((Till) Proxy.newProxyInstance(
            Till.class.getClassLoader(), new Class<?>[] {Till.class}, (proxy, method, arguments) -> {
                stacks.add(CallStack.ofProxy(method));
                return RESULTS.get(method.getName());
            }));

    private Stream<ResultUse> usesIn(List<Supplier<?>> functions) {
        return functions.stream().map(function -> {
            var unused = function.get();
            return stacks.remove(0).resultUse();
        });
    }

    @Test
    void onlyACallAfterWhichNothingHappensIsATailCall() {
        assertThat(usesIn(shapes.returning())).containsOnly(ResultUse.RETURNED);
        assertThat(usesIn(shapes.unwrapping())).containsOnly(ResultUse.UNWRAPPED);
        assertThat(usesIn(shapes.discarding())).containsOnly(ResultUse.DISCARDED);
        assertThat(usesIn(shapes.computing())).containsOnly(ResultUse.OTHER);
    }

    @Test
    void cleanupIsFoundAtEachExitOfItsTry() {
        shapes.cleanUp(false);
        shapes.returnFromCleanup();
        assertThatThrownBy(() -> shapes.cleanUp(true)).hasMessage("declined");

        assertThat(stacks)
                .hasSize(14)
                .allSatisfy(stack -> assertThat(stack.isCleanup(true))
                        .isEqualTo(stack.callee().equals("close")));
    }
}
