package dev.inlay.internal.cluster;

import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.cluster.MemberStore.Renewal;
import dev.inlay.internal.cluster.MemberStore.Row;
import dev.inlay.internal.cluster.MemberStore.Snapshot;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** A member list behind connections that delay and lose requests and replies. */
final class SimulatedDatabase {

    private record Member(Row row, long expiresAt) {}

    private final SimulatedClock clock;
    private final Random random;
    private final Map<String, Member> members = new TreeMap<>();
    private long version;
    private long downUntil;

    long statements;
    long rowsRead;
    int evictions;

    SimulatedDatabase(SimulatedClock clock, Random random) {
        this.clock = clock;
        this.random = random;
    }

    int size() {
        return members.size();
    }

    void stop(Duration duration) {
        downUntil = Math.max(downUntil, clock.nanos() + duration.toNanos());
    }

    /** As a Redis without persistence after its restart. */
    void loseEverything() {
        members.clear();
        version = 0;
    }

    private void changed() {
        version = Math.max(version + 1, clock.nanos() / 1000);
    }

    final class Connection implements MemberStore {

        private final SimulatedClock.Process process;
        private long cutUntil;
        private long unreliableUntil;
        private boolean losesReplies;

        Connection(SimulatedClock.Process process) {
            this.process = process;
        }

        void cut(Duration duration) {
            cutUntil = clock.nanos() + duration.toNanos();
        }

        void loseReplies() {
            losesReplies = true;
        }

        /** Half of the messages take up to eight seconds. */
        void disturb(Duration duration) {
            unreliableUntil = clock.nanos() + duration.toNanos();
        }

        private <T> Mono<T> call(Supplier<T> statement) {
            return Mono.create(sink -> transmit(() -> {
                if (clock.nanos() < downUntil) {
                    transmit(() -> process.schedule(() -> sink.error(new IllegalStateException("connection refused"))));
                    return;
                }
                statements++;
                T result = statement.get();
                if (!losesReplies) {
                    transmit(() -> process.schedule(() -> sink.success(result)));
                }
            }));
        }

        private void transmit(Runnable arrival) {
            if (clock.nanos() >= cutUntil) {
                boolean isLate = clock.nanos() < unreliableUntil && random.nextBoolean();
                clock.after(Duration.ofMillis(1 + random.nextInt(isLate ? 8000 : 3)), arrival);
            }
        }

        @Override
        public Mono<Boolean> put(String id, String description, Duration lease) {
            return call(() -> {
                Member previous = members.get(id);
                Acknowledgement acknowledgement =
                        previous == null ? Acknowledgement.NONE : previous.row().acknowledgement();
                members.put(id, new Member(new Row(id, description, acknowledgement), clock.nanos() + lease.toNanos()));
                changed();
                return previous != null;
            });
        }

        @Override
        public Mono<Renewal> renew(String id, Duration lease, Acknowledgement acknowledgement) {
            return call(() -> {
                Member member = members.computeIfPresent(
                        id,
                        (same, previous) -> new Member(
                                new Row(id, previous.row().description(), acknowledgement),
                                clock.nanos() + lease.toNanos()));
                return member == null
                        ? null
                        : new Renewal(version, members.values().stream().anyMatch(this::isExpired));
            });
        }

        private boolean isExpired(Member member) {
            return member.expiresAt() < clock.nanos();
        }

        @Override
        public Mono<Void> remove(String id) {
            return call(() -> {
                if (members.remove(id) != null) {
                    changed();
                }
                return null;
            });
        }

        @Override
        public Mono<Void> evictExpired() {
            return call(() -> {
                int before = members.size();
                if (members.values().removeIf(this::isExpired)) {
                    evictions += before - members.size();
                    changed();
                }
                return null;
            });
        }

        @Override
        public Mono<Snapshot> list() {
            return call(() -> {
                rowsRead += members.size();
                return new Snapshot(
                        version, members.values().stream().map(Member::row).toList());
            });
        }
    }
}
