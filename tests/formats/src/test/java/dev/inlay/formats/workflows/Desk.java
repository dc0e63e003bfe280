package dev.inlay.formats.workflows;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityContext;
import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.annotation.Transactional;

/**
 * The activities of the stored workflows, which record their calls. When the fixture was written, results ended with {@code @then}, and the
 * argument of {@link #work} chose its outcome: {@code slow…} never returned, {@code flaky…} threw an exception after a heartbeat with the
 * progress 7, and {@code refused…} threw a {@code WorkflowFailure}.
 */
@Activities("Desk")
class Desk {

    record Invoice(ZonedDateTime due, BigDecimal total, Map<String, Object> extras, Set<String> sellers) {}

    private final Map<String, List<String>> calls = new ConcurrentHashMap<>();
    private final Map<String, String> keys = new ConcurrentHashMap<>();

    @Activity(heartbeatTimeout = "1h")
    public String work(String what) {
        return called(what);
    }

    @Activity(attempts = 2)
    public String fail(String what) {
        throw new IllegalStateException(called(what));
    }

    @Transactional
    public String book(String what) {
        return called(what);
    }

    public int price(String product, int cents) {
        called(product + " for " + cents);
        return cents;
    }

    public Invoice invoice() {
        called("invoice");
        return new Invoice(
                ZonedDateTime.parse("2027-03-01T00:00+01:00[Europe/Berlin]"),
                new BigDecimal("12.50"),
                Map.of("fee", new BigDecimal("0.10")),
                new TreeSet<>(List.of("ann", "bob", "eve", "joe", "zoe")));
    }

    private String called(String what) {
        ActivityContext context = ActivityContext.current();
        Integer progress = context.progress(Integer.class);
        keys.put(context.workflowId() + "/" + what, context.idempotencyKey());
        calls(context.workflowId())
                .add(what
                        + (context.attempt() == 1 ? "" : ", attempt " + context.attempt())
                        + (progress == null ? "" : ", from " + progress));
        return what + "@now";
    }

    List<String> calls(String workflowId) {
        return calls.computeIfAbsent(workflowId, id -> new CopyOnWriteArrayList<>());
    }

    @Nullable String idempotencyKey(String workflowId, String what) {
        return keys.get(workflowId + "/" + what);
    }
}
