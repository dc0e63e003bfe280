package dev.inlay.workflow.programs;

import dev.inlay.workflow.WorkflowFailure;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** Functions that call a proxy in different ways. They are outside the executor's package, whose frames do not count. */
public final class CallShapes {

    public interface Till {
        int price();

        byte count();

        String name();

        Mono<String> later();

        void close();
    }

    private interface Lease extends AutoCloseable {
        @Override
        void close();
    }

    private enum Size {
        SMALL,
        LARGE
    }

    private record Order(Size size) {}

    private final Object order = new Order(Size.SMALL);
    private final Size size = Size.SMALL;
    private final Till till;
    private int total;

    public CallShapes(Till till) {
        this.till = till;
    }

    public List<Supplier<?>> returning() {
        Supplier<String> indirect = till::name;
        return List.of(
                () -> indirect.get(),
                till::price,
                () -> till.price(),
                () -> viaVariable(),
                () -> total > 0 ? "" : till.name(),
                () -> switch (size) {
                    case SMALL -> till.name();
                    case LARGE -> "";
                },
                () -> switch (order) {
                    case Order(Size ordered) when ordered == size -> till.name();
                    default -> "";
                });
    }

    public List<Supplier<?>> unwrapping() {
        return List.of(() -> till.later().block());
    }

    public List<Supplier<?>> discarding() {
        return List.of(() -> {
            till.price();
            return null;
        });
    }

    public List<Supplier<?>> computing() {
        LongSupplier widening = till::price;
        return List.of(
                () -> till.price() * 3,
                () -> (long) till.price(),
                () -> (int) till.count(),
                () -> widened(),
                () -> String.valueOf(till.price()),
                () -> Integer.valueOf(till.name()),
                () -> total = till.price(),
                () -> viaVariable() + "!",
                () -> order + till.name(),
                () -> till.later().map(String::length).block(),
                () -> widening.getAsLong(),
                () -> {
                    till.price();
                    return total;
                },
                () -> {
                    try {
                        return till.name();
                    } catch (WorkflowFailure failure) {
                        return "";
                    }
                });
    }

    private String viaVariable() {
        String name = till.name();
        return name;
    }

    private int widened() {
        return till.count();
    }

    private void close() {
        till.name();
    }

    @SuppressWarnings({"finally", "Finally"})
    public String returnFromCleanup() {
        try {
            till.name();
        } finally {
            till.close();
            return "";
        }
    }

    /** Exactly the calls of the till's {@code close} are cleanup. */
    @SuppressWarnings("try")
    public void cleanUp(boolean fails) {
        till.name();
        try (Lease lease = till::close) {
            // A record pattern has a handler for Throwable, as a resource has.
            switch (order) {
                case Order(Size ordered) when ordered == size -> close();
                default -> throw new AssertionError(order);
            }
            if (fails) {
                throw new WorkflowFailure("declined");
            }
        } catch (WorkflowFailure failure) {
            till.name();
            throw failure;
        } finally {
            till.close();
            List.of(till).forEach(Till::close);
        }
        synchronized (this) {
            till.name();
        }
    }
}
