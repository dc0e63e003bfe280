package dev.inlay.test;

import dev.inlay.component.Component;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.crypto.CryptoProvider;
import dev.inlay.error.StateError;
import dev.inlay.lock.LockStore;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.state.StateStoreUnavailableException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stands before a store or broker: lets its calls fail, and holds up the time during the others. A proxy, so that the component keeps
 * all its interfaces and its own versions of their default methods.
 *
 * @param onInit is called if the component is used; one that only validates a manifest is not
 */
record FailingComponent(
        Component target,
        String name,
        TestFaults.Fault fault,
        VirtualScheduler scheduler,
        boolean isInMemory,
        Runnable onInit)
        implements InvocationHandler {

    Component proxy() {
        Class<?>[] interfaces = Arrays.stream(ClassUtils.getAllInterfaces(target))
                .filter(type -> Modifier.isPublic(type.getModifiers()) && !type.isSealed())
                .toArray(Class<?>[]::new);
        return (Component) Proxy.newProxyInstance(target.getClass().getClassLoader(), interfaces, this);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        String operation = method.getName();
        if (operation.equals("init")) {
            onInit.run();
        } else if (arguments != null
                && arguments.length == 2
                && arguments[0] instanceof SubscribeRequest request
                && arguments[1] instanceof MessageHandler handler) {
            return ((MessageBroker) target).subscribe(request, deliveries(handler));
        } else if (method.getReturnType() == Mono.class && !operation.equals("close")) {
            return call(method, arguments)
                    .flatMap(values -> Mono.justOrEmpty(values.stream().findFirst()));
        } else if (method.getReturnType() == Flux.class && !(target instanceof ConfigurationStore)) {
            return call(method, arguments).flatMapIterable(values -> values);
        }
        return invokeTarget(method, arguments);
    }

    private Mono<List<Object>> call(Method method, Object @Nullable [] arguments) {
        Flux<Object> results = Mono.fromCallable(() -> (Publisher<?>) invokeTarget(method, arguments))
                .flatMapMany(result -> result);
        return scheduler.work(
                () -> "a call of the component '" + name + "'",
                Mono.defer(() -> fault.rejectsCall() ? Mono.error(failure(method.getName())) : results.collectList()));
    }

    private @Nullable Object invokeTarget(Method method, Object @Nullable [] arguments) throws Exception {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
            throw e;
        }
    }

    private Exception failure(String operation) {
        String message = "the test has made '" + name + "' unavailable";
        if (target instanceof MessageBroker
                || target instanceof CryptoProvider
                || target instanceof LockStore
                || target instanceof ConfigurationStore) {
            return new ConnectException(message);
        }
        StateError code = switch (operation) {
            case "set", "apply", "bulk" -> StateError.SAVE;
            case "delete", "deleteWithPrefix" -> StateError.DELETE;
            case "transact" -> StateError.TRANSACTION;
            case "query" -> StateError.QUERY;
            default -> StateError.GET;
        };
        return StateStoreUnavailableException.withoutEffect(code, message, null);
    }

    private MessageHandler deliveries(MessageHandler handler) {
        MessageHandler whenAvailable = message -> Mono.defer(fault::whenAvailable)
                .then(scheduler.unattended(Mono.defer(
                        () -> isInMemory && scheduler.isEndingTest() ? Mono.empty() : handler.handle(message))));
        return isInMemory ? new TestRedelivery(whenAvailable, scheduler) : whenAvailable;
    }
}
