package dev.inlay.docs.guides;

import dev.inlay.lock.BlockingHeldLock;
import dev.inlay.lock.BlockingLockClient;
import dev.inlay.lock.LockClient;
import java.time.Duration;
import java.util.Iterator;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** More ways to use locks. */
@Service
class LockExamples {

    private final LockClient locks;

    LockExamples(LockClient locks) {
        this.locks = locks;
    }

    Mono<String> reactive() {
        Mono<String> report = locks.withLock("report", Duration.ofSeconds(10), lock -> write(lock.fencingToken()));
        return report;
    }

    void batches(BlockingLockClient locks, Iterator<Runnable> batches) {
        try (BlockingHeldLock lock = locks.lock("import", Duration.ofMinutes(1))) {
            while (lock.isHeld() && batches.hasNext()) {
                batches.next().run();
            }
        }
    }

    private Mono<String> write(long token) {
        return Mono.just("report-" + token);
    }
}
