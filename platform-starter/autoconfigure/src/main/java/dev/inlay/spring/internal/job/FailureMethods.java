package dev.inlay.spring.internal.job;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.job.run.FailureMethod;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.job.Durable;
import dev.inlay.job.TaskFailure;
import dev.inlay.spring.internal.MockClasses;
import java.lang.reflect.Type;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.springframework.core.ResolvableType;

/** Finds the methods that {@link Durable#onFailure} names. */
final class FailureMethods {

    private FailureMethods() {}

    /** @throws InvalidMethodException if such a method is missing, or has other parameters */
    static void register(List<ProxyRecorder.Target> methods, JobRegistry registry) {
        for (ProxyRecorder.Target method : methods) {
            String name = ((Durable) method.job().annotation()).onFailure();
            if (name.isEmpty()) {
                continue;
            }
            if (isHiddenByMock(name, method, methods)) {
                LoggerFactory.getLogger(FailureMethods.class)
                        .warn(
                                "The method '{}' has onFailure = \"{}\", which is not called, because the mock of its interface lacks that method (cure: mock the class of the bean, or declare that method in the interface)",
                                method.definition().name(),
                                name);
            } else {
                ProxyRecorder.Target found = find(name, method, methods);
                JsonCodec json = found.arguments().json();
                registry.onFailure(
                        method.definition().name(),
                        new FailureMethod(
                                found.definition(),
                                method.arguments().types().size(),
                                failure -> json.encode(failure, TaskFailure.class)));
            }
        }
    }

    /** The mock of an interface has only the methods of that interface. */
    private static boolean isHiddenByMock(String name, ProxyRecorder.Target method, List<ProxyRecorder.Target> all) {
        return named(name, method, all).isEmpty()
                && MockClasses.isGenerated(method.job().method().bean().getClass());
    }

    private static ProxyRecorder.Target find(String name, ProxyRecorder.Target method, List<ProxyRecorder.Target> all) {
        List<ResolvableType> expected = Stream.concat(method.arguments().types().stream(), Stream.of(TaskFailure.class))
                .map(ResolvableType::forType)
                .toList();
        List<ProxyRecorder.Target> named = named(name, method, all);
        String signature = expected.stream()
                .map(type -> type.toString().replaceAll("(\\w+[.$])+", ""))
                .collect(Collectors.joining(", ", name + "(", ")"));
        return named.stream()
                .filter(other -> hasParameters(other.arguments().types(), expected))
                .findFirst()
                .orElseThrow(() -> method.job()
                        .invalid("has onFailure = \"" + name + "\", but "
                                + (named.isEmpty()
                                        ? "its bean has no method with that name and @Durable"
                                        : "that method has other parameters")
                                + " (expected: @Durable " + signature + ")"));
    }

    private static List<ProxyRecorder.Target> named(
            String name, ProxyRecorder.Target method, List<ProxyRecorder.Target> all) {
        return all.stream()
                .filter(other -> other.job()
                        .method()
                        .beanName()
                        .equals(method.job().method().beanName()))
                .filter(other -> other.job().method().method().getName().equals(name))
                .toList();
    }

    private static boolean hasParameters(List<Type> actual, List<ResolvableType> expected) {
        return actual.size() == expected.size()
                && IntStream.range(0, actual.size())
                        .allMatch(i -> ResolvableType.forType(actual.get(i))
                                .toString()
                                .equals(expected.get(i).toString()));
    }
}
