package dev.inlay.internal.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.codec.JsonCodec;
import dev.inlay.time.TimeSource;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** Instances of one application, each with one entry, and their store and member list. */
final class Deployments implements ContractStore {

    final AtomicInteger reads = new AtomicInteger();
    final AtomicReference<String> document = new AtomicReference<>("");
    volatile RuntimeException failure;
    boolean hasMemberList = true;
    JsonCodec codec = JsonCodec.standard();

    private final List<Instance> running = new CopyOnWriteArrayList<>();

    final class Instance implements ContractMembers {
        final Contracts contracts = new Contracts(Deployments.this, codec, TimeSource.system());
        ContractReader reader;
        boolean hasWaitedForAll;
        private Set<String> fingerprints = Set.of();
        private Consumer<Set<String>> listener = others -> {};

        @Override
        public Mono<Void> announce(Set<String> own, boolean isForAll) {
            fingerprints = own;
            hasWaitedForAll = isForAll;
            return Mono.fromRunnable(Deployments.this::membersChanged);
        }

        @Override
        public void follow(Consumer<Set<String>> others) {
            listener = others;
        }

        /** The bound arguments, with a dash for one that is absent. */
        List<String> arguments(Instance writer, String... stored) {
            List<byte[]> values =
                    Stream.of(stored).map(json -> json.getBytes(UTF_8)).toList();
            return reader.arguments(writer == null ? null : writer.reader.stamp(), values).block().stream()
                    .map(value -> value.length == 0 ? "-" : new String(value, UTF_8))
                    .toList();
        }

        /** Null if the value may be read. */
        NotUnderstoodException refusalOf(String json) {
            try {
                reader.value(null, json.replace('\'', '"').getBytes(UTF_8)).block();
                return null;
            } catch (NotUnderstoodException refusal) {
                return refusal;
            }
        }

        Instance stop() {
            running.remove(this);
            contracts.close();
            membersChanged();
            return this;
        }
    }

    Instance start(Declaration declaration) {
        Instance instance = new Instance();
        if (hasMemberList) {
            instance.contracts.use(instance);
        }
        instance.reader = instance.contracts.declare(declaration, codec);
        running.add(instance);
        membersChanged();
        instance.contracts.publish().block();
        return instance;
    }

    Instance start(WorkKind kind, Type value) {
        return start(Declaration.of(kind, "work").withValue(value));
    }

    /** With the method of this name as the task {@code work}. */
    Instance start(Class<?> methods, String name) {
        return start(task(methods, name));
    }

    static Declaration task(Class<?> methods, String name) {
        Method method = Stream.of(methods.getDeclaredMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        return Declaration.of(WorkKind.TASK, "work")
                .withParameters(method, new ArrayList<>(List.of(method.getGenericParameterTypes())));
    }

    static ContractEntry describe(Declaration declaration) {
        return declaration.describe(new Shapes(JsonCodec.standard()));
    }

    private void membersChanged() {
        for (Instance each : running) {
            Set<String> others = new HashSet<>();
            running.stream().filter(other -> other != each).forEach(other -> others.addAll(other.fingerprints));
            each.listener.accept(others);
        }
    }

    @Override
    public Mono<String> read() {
        reads.incrementAndGet();
        return failure == null ? Mono.just(document.get()) : Mono.error(failure);
    }

    @Override
    public Mono<Boolean> replace(String expected, String next) {
        return Mono.just(document.getAndUpdate(stored -> stored.equals(expected) ? next : stored)
                .equals(expected));
    }
}
