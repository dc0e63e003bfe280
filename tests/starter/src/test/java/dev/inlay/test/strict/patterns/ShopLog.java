package dev.inlay.test.strict.patterns;

import dev.inlay.test.TestTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

/** The effects of the activities, each with its virtual minute since the start of the test. */
@Component
class ShopLog {

    private final TestTime time;
    private final List<String> entries = new CopyOnWriteArrayList<>();
    private volatile Instant opened;

    ShopLog(TestTime time) {
        this.time = time;
    }

    void reset() {
        opened = time.now();
        entries.clear();
    }

    long minute() {
        return Duration.between(opened, time.now()).toMinutes();
    }

    void add(String effect) {
        entries.add(minute() + ": " + effect);
    }

    List<String> entries() {
        return List.copyOf(entries);
    }
}
