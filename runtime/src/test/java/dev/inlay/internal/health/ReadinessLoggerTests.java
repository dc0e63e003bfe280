package dev.inlay.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Logs every few seconds what a program waits for, and nothing else. */
class ReadinessLoggerTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final Readiness readiness = new Readiness();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Disposable logger = ReadinessLogger.start(readiness, TimeSource.of(clock));

    @BeforeEach
    void addAppender() {
        log.start();
        ((Logger) LoggerFactory.getLogger(ReadinessLogger.class)).addAppender(log);
    }

    @AfterEach
    void stop() {
        ((Logger) LoggerFactory.getLogger(ReadinessLogger.class)).detachAppender(log);
        logger.dispose();
    }

    private List<String> lines() {
        return log.list.stream()
                .filter(event -> event.getLevel() == Level.WARN)
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }

    @Test
    void theCurrentReasonsAreLogged() {
        AtomicReference<String> problem = new AtomicReference<>("connection refused");
        Readiness.Part operator = readiness.part("operator").waitingFor(() -> "the operator: " + problem.get());
        readiness.part("application").waitingFor("the application on 127.0.0.1:3000");

        clock.advanceTimeBy(Duration.ofSeconds(4));
        assertThat(lines()).isEmpty();
        clock.advanceTimeBy(Duration.ofSeconds(1));
        problem.set("no response");
        clock.advanceTimeBy(Duration.ofSeconds(5));
        operator.ready();
        clock.advanceTimeBy(Duration.ofSeconds(5));

        assertThat(lines())
                .containsExactly(
                        "not ready after 5 s, waiting for the operator: connection refused; the application on"
                                + " 127.0.0.1:3000",
                        "not ready after 10 s, waiting for the operator: no response; the application on 127.0.0.1:3000",
                        "not ready after 15 s, waiting for the application on 127.0.0.1:3000");
    }

    @Test
    void nothingIsLoggedWhenAllPartsAreReady() {
        Readiness.Part part = readiness.part("application").waitingFor("the application");
        readiness.part("runtime");
        part.ready();

        clock.advanceTimeBy(Duration.ofMinutes(1));

        assertThat(lines()).isEmpty();
    }

    @Test
    void nothingIsLoggedAfterDispose() {
        readiness.part("application").waitingFor("the application");
        logger.dispose();

        clock.advanceTimeBy(Duration.ofMinutes(1));

        assertThat(lines()).isEmpty();
    }
}
