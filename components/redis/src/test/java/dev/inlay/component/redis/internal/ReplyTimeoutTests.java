package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.TimeSource;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

class ReplyTimeoutTests {

    private static final Duration LIMIT = Duration.ofSeconds(3);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    @Test
    void a_connection_that_is_closed_leaves_nothing_behind_for_its_event_loop() {
        EmbeddedChannel connection = connection();
        connection.writeOutbound("PING");
        connection.close().syncUninterruptibly();
        clock.advanceTimeBy(LIMIT);
        assertThat(connection.hasPendingTasks()).isFalse();
    }

    @Test
    void a_connection_without_an_answer_is_closed_when_the_limit_has_passed() {
        EmbeddedChannel connection = connection();
        connection.writeOutbound("PING");
        clock.advanceTimeBy(LIMIT.minusMillis(1));
        connection.runPendingTasks();
        assertThat(connection.isOpen()).isTrue();
        clock.advanceTimeBy(Duration.ofMillis(1));
        connection.runPendingTasks();
        assertThat(connection.isOpen()).isFalse();
    }

    private EmbeddedChannel connection() {
        EmbeddedChannel connection = new EmbeddedChannel();
        new ReplyTimeout(new NettyCustomizer() {}, TimeSource.of(clock), LIMIT).afterChannelInitialized(connection);
        return connection;
    }
}
