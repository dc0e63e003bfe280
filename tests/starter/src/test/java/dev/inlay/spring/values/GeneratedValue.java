package dev.inlay.spring.values;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A value with records, beans, sealed types, collections, times and numbers. */
record GeneratedValue(
        String text,
        long count,
        double ratio,
        BigDecimal price,
        Instant instant,
        ZonedDateTime zoned,
        OffsetDateTime offset,
        Optional<Duration> delay,
        Set<UUID> ids,
        List<Figure> figures,
        Cart cart,
        Payment payment,
        Map<String, Object> more,
        Counter counter) {

    sealed interface Figure {}

    record Circle(double radius) implements Figure {}

    record Group(List<Figure> members) implements Figure {}

    /** Its list has no setter. */
    static final class Cart {
        private final List<String> items = new ArrayList<>();

        public List<String> getItems() {
            return items;
        }
    }

    static class Payment {
        public int cents;
    }

    static final class Refund extends Payment {
        public String reason = "broken";
    }

    /** The mapper does not see its count. */
    static final class Counter {
        public String name = "visits";
        private int visits;

        int increment() {
            return ++visits;
        }
    }

    /** @param lossy the field that JSON cannot keep; empty for none */
    static GeneratedValue of(RandomGenerator random, String lossy) {
        Instant instant = Instant.ofEpochSecond(random.nextLong(4_000_000_000L), random.nextInt(1_000_000_000));
        ZoneId zone = ZoneId.of(
                List.of("Europe/Berlin", "Z", "Asia/Kathmandu", "-03:30").get(random.nextInt(4)));
        BigDecimal price = BigDecimal.valueOf(random.nextLong(), random.nextInt(1, 20));
        Cart cart = new Cart();
        random.ints(random.nextInt(3)).forEach(item -> cart.getItems().add("item " + item));
        Payment payment = lossy.equals("payment") ? new Refund() : new Payment();
        payment.cents = random.nextInt();
        Counter counter = new Counter();
        if (lossy.equals("counter")) {
            counter.increment();
        }
        Object untyped = List.of(price, random.nextInt(), "text", List.of(true), random.nextDouble())
                .get(random.nextInt(5));
        return new GeneratedValue(
                List.of("", " a ", "\"ä😀\n").get(random.nextInt(3)),
                random.nextLong(),
                random.nextGaussian(),
                price,
                instant,
                instant.atZone(zone),
                instant.atZone(zone).toOffsetDateTime(),
                random.nextBoolean() ? Optional.empty() : Optional.of(Duration.ofNanos(random.nextLong())),
                random.longs(random.nextInt(3))
                        .mapToObj(bits -> new UUID(bits, 1))
                        .collect(Collectors.toSet()),
                figures(random, 2),
                cart,
                payment,
                Map.of("value", lossy.equals("more") ? instant : untyped),
                counter);
    }

    private static List<Figure> figures(RandomGenerator random, int depth) {
        return Stream.<Figure>generate(() -> depth == 0 || random.nextBoolean()
                        ? new Circle(random.nextDouble())
                        : new Group(figures(random, depth - 1)))
                .limit(random.nextInt(3))
                .toList();
    }
}
