package dev.inlay.component.redis.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

@Tag("slow")
class CloseOnReadFailureTests {

    @Test
    void no_command_gets_the_reply_of_another_after_an_error_in_a_callback() throws IOException {
        try (TestRedis redis = TestRedis.startWithStores()) {
            RedisConnectionSettings settings = RedisMetadata.settings(
                    ComponentMetadata.of(new RedisStateStoreFactory().fields(), Map.of("redisHost", redis.address())));
            RedisConnection link = Calls.await(RedisConnection.open(settings, null, TimeSource.system()));
            AsyncCommand<String, byte[], String> failing = new AsyncCommand<>(ping("first")) {
                @Override
                public void complete() {
                    throw new StackOverflowError();
                }
            };
            AsyncCommand<String, byte[], String> second = new AsyncCommand<>(ping("second"));

            link.dispatch(List.of(failing, second));

            await().atMost(Calls.TIMEOUT).until(second::isDone);
            Mono<String> third = link.call(commands -> commands.echo("third".getBytes(UTF_8)))
                    .map(reply -> new String(reply, UTF_8));
            String reply = await("a reply")
                    .atMost(Calls.TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> Calls.await(third), any -> true);
            Calls.await(link.close());
            assertThat(reply).isEqualTo("third");
        }
    }

    private static Command<String, byte[], String> ping(String text) {
        return new Command<>(
                CommandType.PING,
                new StatusOutput<>(RedisConnection.CODEC),
                new CommandArgs<>(RedisConnection.CODEC).add(text));
    }
}
