package dev.inlay.internal.resiliency;

import dev.inlay.component.InvalidManifestException;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.resiliency.DefaultPolicyNames.Direction;
import dev.inlay.internal.resiliency.PolicyListener.Kind;
import dev.inlay.internal.resiliency.ResiliencyManifest.ActorTarget;
import dev.inlay.internal.resiliency.ResiliencyManifest.AppTarget;
import dev.inlay.internal.resiliency.ResiliencyManifest.BreakerScope;
import dev.inlay.internal.resiliency.ResiliencyManifest.ComponentTarget;
import dev.inlay.internal.resiliency.ResiliencyManifest.PolicyNames;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.core.Registry;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiter;
import io.github.resilience4j.timelimiter.TimeLimiterConfig;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Policies from Resiliency manifests. The circuit breakers, retries and time limiters of each target are created on
 * first use in the given Resilience4j registries:
 *
 * <ul>
 *   <li>{@code app:<app id>}: retry and time limiter of an application; {@code app:<app id>:<method>}: its circuit
 *       breakers, one for each method. They are limited to the target's cache size; an evicted one is removed from the
 *       registry.
 *   <li>{@code actor:<type>}: retry, time limiter and circuit breaker of an actor type; {@code actor:<type>:<id>}: circuit
 *       breakers of single actors, if the target has them, with the same limit.
 *   <li>{@code component:<name>:outbound} and {@code …:inbound}: retry, time limiter and circuit breaker of a
 *       component.
 * </ul>
 *
 * <p>Thread-safe.
 */
public final class ConfiguredPolicies implements ResiliencyPolicies {

    /**
     * How many applications without a target of their own are cached. The limit is needed because callers choose the
     * names.
     */
    private static final int MAX_APPS = 1_000;

    private final ResiliencyManifest manifest;
    private final CircuitBreakerRegistry circuitBreakers;
    private final RetryRegistry retries;
    private final TimeLimiterRegistry timeLimiters;
    private final PolicyListener listener;
    private final TimeSource time;
    private final PolicyNames appDefaults;
    private final LruCache<String, AppPolicies> apps;
    private final Map<ComponentKey, Policy> components = new ConcurrentHashMap<>();
    private final LruCache<String, ActorPolicies> actors;

    private record ComponentKey(String name, ComponentKind kind, Direction direction) {}

    /** The policies that all methods of an application share. */
    private record AppPolicies(
            @Nullable TimeLimiter timeout,
            TargetPolicy.@Nullable Retries retry,
            @Nullable BreakerSettings breaker,
            LruCache<String, Policy> methods) {

        boolean isEmpty() {
            return timeout == null && retry == null && breaker == null;
        }
    }

    /**
     * The policies of an actor type.
     *
     * @param shared those that all its actors share, without the timeout
     * @param breaker the settings for circuit breakers of single actors; null if they have none
     */
    private record ActorPolicies(
            Policy active, Policy shared, @Nullable BreakerSettings breaker, LruCache<String, Policy> breakers) {}

    private ConfiguredPolicies(
            ResiliencyManifest manifest,
            CircuitBreakerRegistry circuitBreakers,
            RetryRegistry retries,
            TimeLimiterRegistry timeLimiters,
            PolicyListener listener,
            TimeSource time) {
        this.manifest = manifest;
        this.circuitBreakers = circuitBreakers;
        this.retries = retries;
        this.timeLimiters = timeLimiters;
        this.listener = listener;
        this.time = time;
        this.appDefaults = DefaultPolicyNames.forApps().among(manifest);
        this.apps = new LruCache<>(MAX_APPS + manifest.apps().size(), this::evict);
        this.actors = new LruCache<>(
                MAX_APPS + manifest.actors().size(),
                (type, policies) -> policies.breakers().clear());
    }

    /**
     * Reads the policies. If two policies or targets have the same name, the later one wins.
     *
     * @param resources the Resiliency manifests in the scope of this application
     * @param listener is notified of what the policies do
     * @throws InvalidManifestException listing the errors of all manifests
     */
    public static ResiliencyPolicies of(
            List<Resource> resources,
            CircuitBreakerRegistry circuitBreakers,
            RetryRegistry retries,
            TimeLimiterRegistry timeLimiters,
            PolicyListener listener,
            TimeSource time) {
        if (resources.isEmpty()) {
            return ResiliencyPolicies.none();
        }
        ResiliencyManifest manifest = ManifestReader.read(resources);
        resources.forEach(resource -> listener.loaded(resource.name(), resource.namespace()));
        return new ConfiguredPolicies(manifest, circuitBreakers, retries, timeLimiters, listener, time);
    }

    @Override
    public Policy forApp(String appId, String method) {
        AppPolicies app = apps.get(appId, this::appPolicies);
        return app.isEmpty() ? Policy.none() : app.methods().get(method, key -> appPolicy(appId, key, app));
    }

    @Override
    public Policy forActor(String type, String id) {
        ActorPolicies policies = actors.get(type, this::actorPolicies);
        BreakerSettings settings = policies.breaker();
        return settings == null
                ? policies.shared()
                : policies.breakers().get(id, key -> {
                    String instance = actorInstance(type) + ":" + key;
                    PolicyListener.Target targetListener = listener.target("actor_" + type, "outbound");
                    CountingBreaker breaker = breaker(settings, instance, targetListener);
                    return policies.shared()
                            .around(new TargetPolicy(
                                    "actor[" + type + ", " + key + "]", null, breaker, null, targetListener, time));
                });
    }

    @Override
    public Policy forActiveActor(String type) {
        return actors.get(type, this::actorPolicies).active();
    }

    private ActorPolicies actorPolicies(String type) {
        ActorTarget target = manifest.actors().get(type);
        PolicyNames names = target == null ? DefaultPolicyNames.forActors().among(manifest) : target.policies();
        BreakerScope scope = target == null ? BreakerScope.TYPE : target.breakerScope();
        int size = target == null ? ActorTarget.DEFAULT_BREAKER_CACHE_SIZE : target.breakerCacheSize();
        String instance = actorInstance(type);
        String operation = "actor[" + type + "]";
        PolicyListener.Target targetListener = listener.target("actor_" + type, "outbound");
        TimeLimiter timeout = timeout(names.timeout(), instance);
        TargetPolicy.Retries retry = retry(names.retry(), instance);
        BreakerSettings settings =
                names.breaker() == null ? null : manifest.breakers().get(names.breaker());
        CountingBreaker breaker =
                settings == null || scope == BreakerScope.ID ? null : breaker(settings, instance, targetListener);
        return new ActorPolicies(
                timeout == null
                        ? Policy.none()
                        : new TargetPolicy(operation, timeout, null, null, targetListener, time),
                retry == null && breaker == null
                        ? Policy.none()
                        : new TargetPolicy(operation, null, breaker, retry, targetListener, time),
                scope == BreakerScope.TYPE ? null : settings,
                new LruCache<>(size, (id, policy) -> circuitBreakers.remove(instance + ":" + id)));
    }

    private static String actorInstance(String type) {
        return "actor:" + type;
    }

    @Override
    public Policy forComponentOutbound(String component, ComponentKind kind) {
        return components.computeIfAbsent(new ComponentKey(component, kind, Direction.OUTBOUND), this::componentPolicy);
    }

    @Override
    public Policy forComponentInbound(String component, ComponentKind kind) {
        return components.computeIfAbsent(new ComponentKey(component, kind, Direction.INBOUND), this::componentPolicy);
    }

    private AppPolicies appPolicies(String appId) {
        AppTarget target = manifest.apps().get(appId);
        PolicyNames names = target == null ? appDefaults : target.policies();
        int methods = target == null ? AppTarget.DEFAULT_BREAKER_CACHE_SIZE : target.breakerCacheSize();
        String instance = appInstance(appId);
        return new AppPolicies(
                timeout(names.timeout(), instance),
                retry(names.retry(), instance),
                names.breaker() == null ? null : manifest.breakers().get(names.breaker()),
                new LruCache<>(methods, (method, policy) -> circuitBreakers.remove(instance + ":" + method)));
    }

    private Policy appPolicy(String appId, String method, AppPolicies app) {
        String operation = "endpoint[" + appId + ", " + appId + ":" + method + "]";
        PolicyListener.Target targetListener = listener.target("app_" + appId, "outbound");
        CountingBreaker breaker = app.breaker() == null
                ? null
                : breaker(app.breaker(), appInstance(appId) + ":" + method, targetListener);
        return new TargetPolicy(operation, app.timeout(), breaker, app.retry(), targetListener, time);
    }

    private Policy componentPolicy(ComponentKey key) {
        ComponentTarget target = manifest.components().get(key.name());
        PolicyNames names = target == null
                ? DefaultPolicyNames.forComponents(key.kind(), key.direction()).among(manifest)
                : key.direction() == Direction.INBOUND ? target.inbound() : target.outbound();
        String direction = key.direction() == Direction.INBOUND ? "inbound" : "outbound";
        String instance = "component:" + key.name() + ":" + direction;
        BreakerSettings settings =
                names.breaker() == null ? null : manifest.breakers().get(names.breaker());
        TimeLimiter timeout = timeout(names.timeout(), instance);
        TargetPolicy.Retries retry = retry(names.retry(), instance);
        if (settings == null && timeout == null && retry == null) {
            return Policy.none();
        }
        String operation = "component[" + key.name() + "] " + key.direction().operationName();
        PolicyListener.Target targetListener = listener.target(key.kind().policyName() + "_" + key.name(), direction);
        CountingBreaker breaker = settings == null ? null : breaker(settings, instance, targetListener);
        return new TargetPolicy(operation, timeout, breaker, retry, targetListener, time);
    }

    private @Nullable TimeLimiter timeout(@Nullable String policy, String instance) {
        Duration timeout = policy == null ? null : manifest.timeouts().get(policy);
        if (timeout == null || timeout.isZero()) {
            return null;
        }
        TimeLimiterConfig config =
                TimeLimiterConfig.custom().timeoutDuration(timeout).build();
        TimeLimiter limiter = timeLimiters.timeLimiter(instance, config);
        return limiter.getTimeLimiterConfig() == config
                ? limiter
                : replace(timeLimiters, instance, TimeLimiter.of(instance, config));
    }

    private TargetPolicy.@Nullable Retries retry(@Nullable String policy, String instance) {
        RetrySettings settings = policy == null ? null : manifest.retries().get(policy);
        if (settings == null) {
            return null;
        }
        RetryConfig config = RetryLoop.config(settings);
        Retry retry = retries.retry(instance, config);
        return new TargetPolicy.Retries(
                retry.getRetryConfig() == config ? retry : replace(retries, instance, Retry.of(instance, config)),
                settings);
    }

    private CountingBreaker breaker(BreakerSettings settings, String instance, PolicyListener.Target targetListener) {
        CircuitBreakerConfig config = CountingBreaker.config(settings, time);
        CircuitBreaker breaker = circuitBreakers.circuitBreaker(instance, config);
        if (breaker.getCircuitBreakerConfig() != config) {
            breaker = replace(circuitBreakers, instance, CircuitBreaker.of(instance, config));
        }
        breaker.getEventPublisher().onStateTransition(event -> {
            CircuitBreaker.State state = event.getStateTransition().getToState();
            // Not caused by an operation: a breaker becomes half-open when its timeout has passed.
            if (state != CircuitBreaker.State.HALF_OPEN) {
                targetListener.activated(Kind.CIRCUIT_BREAKER, CountingBreaker.status(state));
            }
        });
        return new CountingBreaker(breaker, settings, time);
    }

    /**
     * Replaces an instance that was created elsewhere, for example by Spring Boot because of a property that refers to
     * it. Only the manifest configures it.
     */
    private static <T> T replace(Registry<T, ?> registry, String name, T instance) {
        registry.replace(name, instance);
        return instance;
    }

    private void evict(String appId, AppPolicies app) {
        app.methods().clear();
        retries.remove(appInstance(appId));
        timeLimiters.remove(appInstance(appId));
    }

    private static String appInstance(String appId) {
        return "app:" + appId;
    }
}
