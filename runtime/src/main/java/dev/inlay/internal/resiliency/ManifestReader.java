package dev.inlay.internal.resiliency;

import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.internal.component.ManifestFields;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.resiliency.ResiliencyManifest.ActorTarget;
import dev.inlay.internal.resiliency.ResiliencyManifest.AppTarget;
import dev.inlay.internal.resiliency.ResiliencyManifest.BreakerScope;
import dev.inlay.internal.resiliency.ResiliencyManifest.ComponentTarget;
import dev.inlay.internal.resiliency.ResiliencyManifest.PolicyNames;
import dev.inlay.internal.support.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and merges Resiliency manifests. For a single use, not thread-safe. */
final class ManifestReader {

    private static final Logger LOG = LoggerFactory.getLogger(ManifestReader.class);
    private static final StatusCodeRanges.Range HTTP_CODES = new StatusCodeRanges.Range(100, 599);
    private static final StatusCodeRanges.Range GRPC_CODES = new StatusCodeRanges.Range(0, 16);

    private final List<Fault> faults = new ArrayList<>();
    private final Map<String, Duration> timeouts = new LinkedHashMap<>();
    private final Map<String, RetrySettings> retries = new LinkedHashMap<>(BuiltInRetries.ALL);
    private final Map<String, BreakerSettings> breakers = new LinkedHashMap<>();
    private final Map<String, AppTarget> apps = new LinkedHashMap<>();
    private final Map<String, ComponentTarget> components = new LinkedHashMap<>();
    private final Map<String, ActorTarget> actors = new LinkedHashMap<>();
    private final List<Reference> references = new ArrayList<>();

    /**
     * A target's reference to a policy. It is checked after all manifests are read, because the policy can be in
     * another one.
     */
    private record Reference(ManifestFields fields, String kind, String name, Map<String, ?> policies) {}

    private ManifestReader() {}

    /**
     * Reads the manifests.
     *
     * @throws InvalidManifestException listing the errors of all manifests
     */
    static ResiliencyManifest read(List<Resource> resources) {
        ManifestReader reader = new ManifestReader();
        resources.forEach(reader::read);
        reader.checkReferences();
        if (!reader.faults.isEmpty()) {
            throw new InvalidManifestException(reader.faults);
        }
        return new ResiliencyManifest(
                reader.timeouts, reader.retries, reader.breakers, reader.apps, reader.components, reader.actors);
    }

    private void read(Resource resource) {
        ManifestFields spec =
                ManifestFields.of(resource.source(), resource.body(), faults).child("spec");
        ManifestFields policies = spec.child("policies");
        readTimeouts(policies.child("timeouts"));
        policies.children("retries").forEach(this::readRetry);
        policies.children("circuitBreakers").forEach((name, fields) -> breakers.put(name, breaker(name, fields)));
        ManifestFields targets = spec.child("targets");
        targets.children("apps").forEach((name, fields) -> apps.put(name, appTarget(fields)));
        targets.children("components").forEach((name, fields) -> components.put(name, componentTarget(fields)));
        targets.children("actors").forEach((name, fields) -> actors.put(name, actorTarget(fields)));
    }

    private void readTimeouts(ManifestFields fields) {
        for (String name : fields.values().keySet()) {
            timeouts.put(name, duration(fields, name, Duration.ZERO));
        }
    }

    private void readRetry(String name, ManifestFields fields) {
        RetrySettings settings = retry(fields);
        if (name.equals(BuiltInRetries.PROTECTED)) {
            LOG.warn("The retry policy {} cannot be overridden; the one in the manifest is ignored.", name);
        } else if (BuiltInRetries.ALL.containsKey(name) && settings.maxRetries() < BuiltInRetries.MIN_RETRIES) {
            LOG.warn("The retry policy {} needs at least {} retries; set to that.", name, BuiltInRetries.MIN_RETRIES);
            retries.put(name, settings.withMaxRetries(BuiltInRetries.MIN_RETRIES));
        } else {
            retries.put(name, settings);
        }
    }

    private RetrySettings retry(ManifestFields fields) {
        ManifestFields matching = fields.child("matching");
        return new RetrySettings(
                backoff(fields),
                fields.integer("maxRetries", RetrySettings.UNLIMITED),
                statusCodes(matching, "httpStatusCodes", HTTP_CODES),
                statusCodes(matching, "gRPCStatusCodes", GRPC_CODES));
    }

    private static RetrySettings.Backoff backoff(ManifestFields fields) {
        Duration duration = duration(fields, "duration", RetrySettings.Constant.DEFAULT_DURATION);
        Duration maxInterval = duration(fields, "maxInterval", RetrySettings.Exponential.DEFAULT_MAX_INTERVAL);
        String policy = fields.text("policy");
        return switch (policy.toLowerCase(Locale.ROOT)) {
            case "", "constant" -> new RetrySettings.Constant(duration);
            case "exponential" ->
                new RetrySettings.Exponential(maxInterval, RetrySettings.Exponential.DEFAULT_MAX_ELAPSED);
            default -> {
                fields.fault("policy", "'" + policy + "' is not a retry policy (expected: constant or exponential)");
                yield new RetrySettings.Constant(duration);
            }
        };
    }

    private static StatusCodeRanges statusCodes(ManifestFields fields, String name, StatusCodeRanges.Range valid) {
        return fields.parsed(name, text -> StatusCodeRanges.parse(text, valid), StatusCodeRanges.ALL);
    }

    private static BreakerSettings breaker(String name, ManifestFields fields) {
        return new BreakerSettings(
                name,
                count(fields, "maxRequests", 1),
                duration(fields, "interval", Duration.ZERO),
                duration(fields, "timeout", BreakerSettings.DEFAULT_TIMEOUT),
                fields.parsed("trip", TripRule::parse, TripRule.DEFAULT));
    }

    private AppTarget appTarget(ManifestFields fields) {
        return new AppTarget(policyNames(fields), cacheSize(fields, AppTarget.DEFAULT_BREAKER_CACHE_SIZE));
    }

    private ComponentTarget componentTarget(ManifestFields fields) {
        return new ComponentTarget(policyNames(fields.child("inbound")), policyNames(fields.child("outbound")));
    }

    private ActorTarget actorTarget(ManifestFields fields) {
        return new ActorTarget(
                policyNames(fields), breakerScope(fields), cacheSize(fields, ActorTarget.DEFAULT_BREAKER_CACHE_SIZE));
    }

    private static BreakerScope breakerScope(ManifestFields fields) {
        String scope = fields.text("circuitBreakerScope");
        return switch (scope) {
            case "type" -> BreakerScope.TYPE;
            case "id" -> BreakerScope.ID;
            case "both" -> BreakerScope.BOTH;
            default -> {
                if (!scope.isEmpty() || !fields.text("circuitBreaker").isEmpty()) {
                    fields.fault(
                            "circuitBreakerScope",
                            "'" + scope + "' is not a scope of a circuit breaker (expected: type, id or both)");
                }
                yield BreakerScope.TYPE;
            }
        };
    }

    private static int cacheSize(ManifestFields fields, int defaultSize) {
        int size = count(fields, "circuitBreakerCacheSize", defaultSize);
        return size == 0 ? defaultSize : size;
    }

    private PolicyNames policyNames(ManifestFields fields) {
        return new PolicyNames(
                reference(fields, "timeout", timeouts),
                reference(fields, "retry", retries),
                reference(fields, "circuitBreaker", breakers));
    }

    private @Nullable String reference(ManifestFields fields, String kind, Map<String, ?> policies) {
        String name = fields.text(kind);
        if (name.isEmpty()) {
            return null;
        }
        references.add(new Reference(fields, kind, name, policies));
        return name;
    }

    private void checkReferences() {
        for (Reference reference : references) {
            if (!reference.policies().containsKey(reference.name())) {
                reference
                        .fields()
                        .fault(
                                reference.kind(),
                                "there is no " + reference.kind() + " policy '" + reference.name() + "' (there are: "
                                        + reference.policies().keySet()
                                        + "); define it under spec.policies or correct the name");
            }
        }
    }

    private static int count(ManifestFields fields, String name, int defaultValue) {
        int value = fields.integer(name, defaultValue);
        if (value < 0) {
            fields.fault(name, value + " is negative (expected: 0 or more)");
            return defaultValue;
        }
        return value;
    }

    /** A duration in Go's format, or a whole number as milliseconds, as in Dapr. */
    private static Duration duration(ManifestFields fields, String name, Duration defaultValue) {
        return fields.parsed(
                name,
                text -> {
                    Duration duration =
                            text.matches("\\d{1,15}") ? Duration.ofMillis(Long.parseLong(text)) : Durations.parse(text);
                    if (duration.isNegative()) {
                        throw new IllegalArgumentException("'" + text + "' is negative (expected: 0 or longer)");
                    }
                    return duration;
                },
                defaultValue);
    }
}
