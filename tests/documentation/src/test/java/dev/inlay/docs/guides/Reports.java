package dev.inlay.docs.guides;

import dev.inlay.lock.LockClient;
import java.time.Duration;
import org.springframework.stereotype.Service;

@Service
class Reports {

    private final LockClient locks;

    Reports(LockClient locks) {
        this.locks = locks;
    }

    String create() {
        return locks.blocking().withLock("report", Duration.ofSeconds(10), lock -> write(lock.fencingToken()));
    }

    private String write(long token) {
        return "report-" + token;
    }
}
