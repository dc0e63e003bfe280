package dev.inlay.docs.guides;

import dev.inlay.lock.BlockingLockClient;
import java.time.Duration;
import org.springframework.stereotype.Service;

@Service
class Reports {

    private final BlockingLockClient locks;

    Reports(BlockingLockClient locks) {
        this.locks = locks;
    }

    String create() {
        return locks.withLock("report", Duration.ofSeconds(10), lock -> write(lock.fencingToken()));
    }

    private String write(long token) {
        return "report-" + token;
    }
}
