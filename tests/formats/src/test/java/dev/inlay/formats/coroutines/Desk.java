package dev.inlay.formats.coroutines;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.WorkflowFailure;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The activities of the stored workflows, which record their calls. The argument of {@link #work} chooses its outcome: {@code slow…} waits
 * until it is released, and {@code refused…} and {@code …broken} fail. When the fixture was written, results ended with {@code @then},
 * {@code slow…} ignored interrupts, {@code …bug} was refused once, and {@code flaky…} failed 40 times with a long message.
 */
@Activities("Desk")
class Desk {

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    record Cash(int cents) implements Payment {}

    record Invoice(ZonedDateTime due, Payment payment, Map<String, Object> extras, Set<String> sellers) {}

    private final Map<String, List<String>> calls = new ConcurrentHashMap<>();
    private final Map<String, String> keys = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Boolean>> gates = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> allGates = new CompletableFuture<>();

    @Activity(attempts = Activity.UNLIMITED)
    public String work(String what) {
        ActivityContext context = ActivityContext.current();
        keys.put(context.workflowId() + "/" + what, context.idempotencyKey());
        calls(context.workflowId()).add(what + (context.attempt() == 1 ? "" : ", attempt " + context.attempt()));
        if (what.startsWith("slow")) {
            CompletableFuture.anyOf(gate(context.workflowId(), what), allGates).join();
        } else if (what.startsWith("refused")) {
            throw new WorkflowFailure("refused@now");
        } else if (what.endsWith("broken")) {
            throw new IllegalStateException("broken@now");
        }
        return what + "@now";
    }

    public Invoice invoice() {
        throw new WorkflowFailure("the result of this call is stored");
    }

    void release(String workflowId, String what) {
        gate(workflowId, what).complete(true);
    }

    void releaseAll() {
        allGates.complete(true);
    }

    private CompletableFuture<Boolean> gate(String workflowId, String what) {
        return gates.computeIfAbsent(workflowId + "/" + what, absent -> new CompletableFuture<>());
    }

    List<String> calls(String workflowId) {
        return calls.computeIfAbsent(workflowId, id -> new CopyOnWriteArrayList<>());
    }

    @Nullable String idempotencyKey(String workflowId, String what) {
        return keys.get(workflowId + "/" + what);
    }
}
