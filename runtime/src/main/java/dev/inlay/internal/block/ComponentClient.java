package dev.inlay.internal.block;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.component.ComponentCode;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.resiliency.Policy;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.internal.time.Handoff;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Calls the components of a building block. Each call has these steps: find the component, wait until it is ready,
 * start the observation, prepare the request, apply the resiliency policy, call the component. Retries repeat only the
 * last step.
 *
 * <p>Component and policy are looked up for each call, because both can change at runtime. Thread-safe.
 *
 * @param <C> the interface of the components
 */
public final class ComponentClient<C extends Component> {

    private final ComponentLookup components;
    private final ResiliencyPolicies policies;
    private final Telemetry telemetry;
    private final Rules<C> rules;

    /**
     * The differences between building blocks.
     *
     * @param type the interface of the components
     * @param observation how calls are observed
     * @param policies the kind of component in Resiliency manifests
     * @param notFound creates the error for an unknown component
     * @param isRejection whether an error means that the component works but rejects the request, as for a wrong ETag.
     *     Such errors are not retried and do not count for the circuit breaker
     */
    public record Rules<C extends Component>(
            Class<C> type,
            ComponentObservation observation,
            ComponentKind policies,
            NotFoundError notFound,
            Predicate<Throwable> isRejection) {}

    /** Creates the error for an unknown component. */
    @FunctionalInterface
    public interface NotFoundError {

        /**
         * Creates the error.
         *
         * @param isConfigured whether there are other components of this kind
         * @param cause contains their names
         */
        RuntimeException error(String name, boolean isConfigured, Throwable cause);
    }

    /** A ready component for one call. */
    public final class ReadyComponent {

        private final C component;
        private final ComponentContext context;

        private ReadyComponent(C component, ComponentContext context) {
            this.component = component;
            this.context = context;
        }

        public C component() {
            return component;
        }

        /** The component's name and metadata. */
        public ComponentContext context() {
            return context;
        }

        /** Calls the component under its resiliency policy, which may retry the call. */
        public <T> Mono<T> attempt(Supplier<Mono<T>> call) {
            return throughPolicy(policies.forComponentOutbound(context.name(), rules.policies()), call);
        }
    }

    public ComponentClient(
            ComponentLookup components, ResiliencyPolicies policies, Telemetry telemetry, Rules<C> rules) {
        this.components = components;
        this.policies = policies;
        this.telemetry = telemetry;
        this.rules = rules;
    }

    /** Whether there is a component with this name. */
    public boolean has(String name) {
        return components.find(rules.type(), name) != null;
    }

    /**
     * The component with this name, which may not be ready.
     *
     * @throws RuntimeException the error of {@link NotFoundError} if there is none
     */
    public ComponentHandle<C> find(String name) {
        ComponentHandle<C> handle = components.find(rules.type(), name);
        if (handle != null) {
            return handle;
        }
        boolean isConfigured = !components.all(rules.type()).isEmpty();
        throw rules.notFound().error(name, isConfigured, components.notFoundError(rules.type(), name));
    }

    /**
     * Executes an operation. Fails with the error of {@link #find} or of the operation.
     *
     * @param name the component's name
     * @param operation its name in observations, as {@code get}
     * @param notReady converts the error if the component does not become ready, or if its library cannot be loaded
     * @param body prepares the request and calls {@link ReadyComponent#attempt}
     */
    public <T> Mono<T> call(
            String name, String operation, UnaryOperator<Throwable> notReady, Function<ReadyComponent, Mono<T>> body) {
        return Mono.defer(() -> {
            ComponentHandle<C> handle = find(name);
            Mono<T> result = Mono.defer(() -> {
                C ready = handle.ifReady();
                return ready != null
                        ? observe(handle, ready, operation, body)
                        : handle.whenReady()
                                .onErrorMap(notReady)
                                .flatMap(late -> observe(handle, late, operation, body));
            });
            // A component that batches calls may complete one on the thread of another.
            return Handoff.guardedFromIo(
                    result,
                    handle.context().time().detachedScheduler(),
                    fatal -> notReady.apply(ComponentCode.explain(fatal)));
        });
    }

    private <T> Mono<T> observe(
            ComponentHandle<C> handle, C component, String operation, Function<ReadyComponent, Mono<T>> body) {
        ComponentContext context = handle.context();
        return telemetry.observeComponent(
                rules.observation(),
                context.name(),
                operation,
                () -> handle.explainingFailure(body.apply(new ReadyComponent(component, context))));
    }

    private <T> Mono<T> throughPolicy(Policy policy, Supplier<Mono<T>> call) {
        if (policy == Policy.none()) {
            return call.get();
        }
        AtomicReference<@Nullable Throwable> rejection = new AtomicReference<>();
        return policy.run(() -> call.get().onErrorResume(rules.isRejection(), error -> {
                    rejection.set(error);
                    return Mono.empty();
                }))
                .switchIfEmpty(
                        Mono.defer(() -> Mono.justOrEmpty(rejection.get()).flatMap(Mono::error)));
    }
}
