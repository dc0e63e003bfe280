package dev.inlay.spring.internal.redis;

import java.util.List;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if the properties contain the address of a Redis server, cluster or Sentinel. */
public final class OnRedisAddressCondition extends SpringBootCondition {

    private static final List<String> ADDRESS_PROPERTIES =
            List.of("host", "port", "url", "sentinel.master", "cluster.nodes", "masterreplica.nodes");

    public static boolean hasAddress(Environment environment) {
        Binder binder = Binder.get(environment);
        return ADDRESS_PROPERTIES.stream()
                .anyMatch(property -> binder.bind(
                                RedisConnectionProperties.PREFIX + "." + property, Bindable.listOf(String.class))
                        .map(values -> !values.isEmpty())
                        .orElse(false));
    }

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        ConditionMessage.Builder message = ConditionMessage.forCondition("Redis connection");
        return hasAddress(context.getEnvironment())
                ? ConditionOutcome.match(message.because("spring.data.redis contains an address"))
                : ConditionOutcome.noMatch(message.because("spring.data.redis contains no address"));
    }
}
