package dev.inlay.testkit.name;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.testkit.component.ComponentRules;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * What every {@link NameResolver} promises. A resolver's test extends this class, makes resolvers and, where the defaults
 * do not fit, overrides what differs; about 30 lines.
 *
 * <p>Every test runs on a registry or network without instances. A resolver may need a while to see a change: the kit
 * awaits it ({@link #longestDelay}) and moves the time on meanwhile ({@link #letTimePass}).
 */
public abstract class NameResolverKit implements ComponentRules {

    private static final TimeSource TIME = TimeSource.system();

    private static final Duration STEP = Duration.ofMillis(100);
    private static final String ORDERS = "orders";
    private static final PeerAddress ONE = new PeerAddress("10.0.0.1", 50002);
    private static final PeerAddress TWO = new PeerAddress("10.0.0.2", 50002);
    private static final PeerAddress IPV6 = new PeerAddress("fd00::7", 50002);

    private final List<NameResolver> opened = new ArrayList<>();
    private final Map<PeerAddress, NameResolver> registered = new HashMap<>();
    private @Nullable NameResolver caller;

    /**
     * A resolver as another instance has it: in one test, all use the same registry or network. The kit calls {@code init}
     * and {@code close} on it.
     */
    protected abstract NameResolver createResolver() throws Exception;

    /** Moves the resolvers' time on. By default they use the system's time, and this waits. */
    protected void letTimePass(Duration time) {
        Mono.delay(time, TIME.scheduler()).block();
    }

    /** The longest time until a new instance is found, or one that has gone no longer is. */
    protected Duration longestDelay() {
        return Duration.ofSeconds(30);
    }

    /**
     * Whether instances are found because they register. A resolver that finds what others keep a list of, as Kubernetes of
     * its pods, returns false; its test overrides {@link #addInstance} and {@link #removeInstance}.
     */
    protected boolean findsRegisteredInstances() {
        return true;
    }

    /** Makes an instance known. By default it registers with a resolver of its own. */
    protected void addInstance(String appId, PeerAddress address) throws Exception {
        NameResolver resolver = open();
        await(resolver.register(new AppIdentity(appId, ""), address));
        registered.put(address, resolver);
    }

    /** Takes an instance away that {@link #addInstance} has made known. */
    protected void removeInstance(String appId, PeerAddress address) throws Exception {
        await(resolverOf(address).unregister());
    }

    @BeforeEach
    final void openResolver() throws Exception {
        caller = open();
    }

    @AfterEach
    final void closeResolvers() {
        opened.forEach(resolver -> await(resolver.close()));
    }

    @Override
    public final Component component() {
        return caller();
    }

    private NameResolver caller() {
        return Objects.requireNonNull(caller, "createResolver() failed");
    }

    private NameResolver resolverOf(PeerAddress address) {
        return Objects.requireNonNull(registered.get(address), () -> address + " is not registered");
    }

    private NameResolver open() throws Exception {
        NameResolver resolver = createResolver();
        opened.add(resolver);
        await(resolver.init());
        return resolver;
    }

    @Test
    void an_instance_is_found() throws Exception {
        addInstance(ORDERS, ONE);
        awaitInstances(ONE);
    }

    @Test
    void an_ipv6_address_is_found_unchanged() throws Exception {
        addInstance(ORDERS, IPV6);
        awaitInstances(IPV6);
    }

    @Test
    void an_unknown_application_has_no_instances() throws Exception {
        addInstance("payments", ONE);
        assertThat(resolve()).isEmpty();
    }

    @Test
    void calls_reach_all_instances() throws Exception {
        addInstance(ORDERS, ONE);
        addInstance(ORDERS, TWO);
        awaitInstances(ONE, TWO);
    }

    @Test
    void a_new_instance_is_found_although_another_was_known_before() throws Exception {
        addInstance(ORDERS, ONE);
        awaitInstances(ONE);
        addInstance(ORDERS, TWO);
        awaitInstances(ONE, TWO);
    }

    @Test
    void an_instance_that_has_gone_is_no_longer_found() throws Exception {
        addInstance(ORDERS, ONE);
        addInstance(ORDERS, TWO);
        awaitInstances(ONE, TWO);
        removeInstance(ORDERS, ONE);
        awaitInstances(TWO);
        removeInstance(ORDERS, TWO);
        awaitInstances();
    }

    @Test
    void closing_a_resolver_unregisters_its_instance() throws Exception {
        assumeRegistration();
        addInstance(ORDERS, ONE);
        awaitInstances(ONE);
        await(resolverOf(ONE).close());
        awaitInstances();
    }

    @Test
    void an_instance_that_registers_again_is_found_at_its_new_address_only() throws Exception {
        assumeRegistration();
        addInstance(ORDERS, ONE);
        awaitInstances(ONE);
        await(resolverOf(ONE).register(new AppIdentity(ORDERS, ""), TWO));
        awaitInstances(TWO);
    }

    @Test
    void an_instance_can_register_again_after_it_has_unregistered() throws Exception {
        assumeRegistration();
        addInstance(ORDERS, ONE);
        await(resolverOf(ONE).unregister());
        await(resolverOf(ONE).register(new AppIdentity(ORDERS, ""), ONE));
        awaitInstances(ONE);
    }

    @Test
    void unregistering_without_registration_does_nothing() {
        await(caller().unregister());
    }

    @Test
    void other_instances_are_found_after_one_could_not_be_reached() throws Exception {
        addInstance(ORDERS, ONE);
        addInstance(ORDERS, TWO);
        awaitInstances(ONE, TWO);
        caller().forget(ORDERS, ONE);
        awaitFound("instances with " + TWO, found -> found.contains(TWO));
    }

    @Test
    void many_calls_at_the_same_time_find_the_instance() throws Exception {
        addInstance(ORDERS, ONE);
        awaitInstances(ONE);
        List<List<PeerAddress>> found =
                await(Flux.range(0, 50).flatMap(call -> resolving()).collectList());
        assertThat(found).hasSize(50).containsOnly(List.of(ONE));
    }

    /** Resolvers that do not know who is registered return an empty list. */
    @Test
    void error_texts_can_name_the_applications_that_are_registered() throws Exception {
        addInstance(ORDERS, ONE);
        awaitInstances(ONE);
        assertThat(await(caller().registeredAppIds())).isSubsetOf(ORDERS);
        assertThat(List.of(caller().describe(), caller().describe(ORDERS, "shop")))
                .allSatisfy(text -> assertThat(text).isNotBlank().doesNotContain("\n"));
    }

    private void assumeRegistration() {
        assumeTrue(findsRegisteredInstances(), "skipped: instances do not register with this resolver");
    }

    private Mono<List<PeerAddress>> resolving() {
        return caller().resolve(ORDERS, "").defaultIfEmpty(List.of());
    }

    private List<PeerAddress> resolve() {
        return Objects.requireNonNull(await(resolving()));
    }

    /** Awaits that exactly these instances are found: together, or one after the other. */
    private void awaitInstances(PeerAddress... expected) {
        Set<PeerAddress> all = Set.of(expected);
        awaitFound("exactly " + all, found -> found.equals(all));
    }

    /** Looks the instances up until the condition is met. A resolver may return one instance at a time. */
    private void awaitFound(String what, Predicate<Set<PeerAddress>> condition) {
        Set<PeerAddress> found = Set.of();
        for (Duration passed = Duration.ZERO; passed.compareTo(longestDelay()) <= 0; passed = passed.plus(STEP)) {
            found = new HashSet<>();
            for (int call = 0; call < 4; call++) {
                found.addAll(resolve());
            }
            if (condition.test(found)) {
                return;
            }
            letTimePass(STEP);
        }
        fail("the resolver finds %s (expected: %s)", found, what);
    }

    /** The result of a call, while the resolvers' time passes. */
    @SuppressWarnings("NullAway") // null for calls without a result
    private <T> T await(Mono<T> call) {
        CompletableFuture<T> result = Calls.nonBlocking(call).toFuture();
        long start = TIME.nanoTime();
        while (TIME.since(start).compareTo(Calls.TIMEOUT) < 0) {
            try {
                return result.get(5, TimeUnit.MILLISECONDS);
            } catch (TimeoutException pending) {
                letTimePass(Duration.ofMillis(20));
            } catch (ExecutionException failed) {
                throw new AssertionError("the call failed: " + failed.getCause(), failed.getCause());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return fail("the call did not complete");
    }
}
