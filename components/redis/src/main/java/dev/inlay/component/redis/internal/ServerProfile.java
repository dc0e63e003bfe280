package dev.inlay.component.redis.internal;

import io.lettuce.core.output.ArrayOutput;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import reactor.core.publisher.Mono;

/**
 * The features of a server when the store was opened.
 *
 * @param isPrimary whether it is known to be a primary
 * @param json whether it supports RedisJSON
 */
record ServerProfile(boolean isPrimary, boolean json) {

    private static final Pattern REPLICAS = Pattern.compile("^slave\\d+:.*\\bstate=online", Pattern.MULTILINE);

    /** Reads the features. A user without the permission gets a profile without any; everything else works. */
    static Mono<ServerProfile> read(RedisConnection link) {
        Mono<Boolean> isPrimary = replication(link).map(info -> info.contains("role:master"));
        Mono<Boolean> json = link.send(() -> RedisConnection.command(
                        CommandType.COMMAND,
                        new ArrayOutput<>(RedisConnection.CODEC),
                        new CommandArgs<>(RedisConnection.CODEC).add("INFO").add("JSON.GET")))
                .map(ServerProfile::describesCommand)
                .onErrorReturn(RedisFailures::isRefusal, false);
        return Mono.zip(isPrimary, json, ServerProfile::new);
    }

    /** The number of replicas that {@code WAIT} can count, so without those in a full sync; 0 for a user without the permission. */
    static Mono<Integer> countReplicas(RedisConnection link) {
        return replication(link)
                .map(info -> (int) REPLICAS.matcher(info).results().count());
    }

    private static Mono<String> replication(RedisConnection link) {
        return info(link, "replication");
    }

    /** A section of {@code INFO}; empty for a user without the permission. */
    static Mono<String> info(RedisConnection link, String section) {
        return link.send(() -> RedisConnection.command(
                        CommandType.INFO,
                        new StatusOutput<>(RedisConnection.CODEC),
                        new CommandArgs<>(RedisConnection.CODEC).add(section)))
                .onErrorReturn(RedisFailures::isRefusal, "");
    }

    /** The reply has one element: the description of the command, or nothing if the server does not know it. */
    private static boolean describesCommand(List<?> reply) {
        return reply.stream().anyMatch(each -> each instanceof List<?> list ? !list.isEmpty() : Objects.nonNull(each));
    }
}
