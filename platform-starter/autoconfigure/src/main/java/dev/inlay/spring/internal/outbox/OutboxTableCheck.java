package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.MethodCode;
import dev.inlay.internal.bytecode.MethodRef;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.outbox.MissingTableException;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Fails the start of an application that publishes, changes named jobs or calls workflows, but lacks the table of the outbox, as with Flyway. Those
 * calls would fail in each transaction. Tasks have the same client and may need no outbox, so only the class files show the difference.
 */
public record OutboxTableCheck(ConfigurableListableBeanFactory beans, OutboxLifecycle lifecycle, boolean isIsolated)
        implements ApplicationListener<ContextRefreshedEvent> {

    private static final Set<Class<?>> CLIENTS = Set.of(
            JobClient.class,
            BlockingJobClient.class,
            WorkflowClient.class,
            BlockingWorkflowClient.class,
            PublishClient.class,
            BlockingPublishClient.class);

    private static final Pattern STORED_CALL = Pattern.compile(
            "(Blocking)?(PublishClient\\.publish\\w*|JobClient\\.(schedule|scheduleIfAbsent|delete|deleteAll)|WorkflowClient\\.(start|signal|signalWithStart|cancel))");

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        // In a test, these calls wait in memory.
        if (!isIsolated) {
            lifecycle.outbox().flatMap(Outbox::missingTable).findFirst().ifPresent(this::refuseIfNeeded);
        }
    }

    private void refuseIfNeeded(MissingTableException missing) {
        Stream.of(beans.getBeanDefinitionNames())
                .flatMap(name -> Stream.ofNullable(typeOf(name)))
                .flatMap(type -> Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass))
                .distinct()
                // The blocking clients are beans, too, and call the others.
                .filter(type -> CLIENTS.stream().noneMatch(client -> client.isAssignableFrom(type)))
                .flatMap(OutboxTableCheck::storedCalls)
                .findFirst()
                .ifPresent(call -> {
                    throw new IllegalStateException(
                            call + ", which a transaction stores in the outbox, but " + missing.getMessage());
                });
    }

    private @Nullable Class<?> typeOf(String bean) {
        try {
            return beans.getType(bean, false);
        } catch (LinkageError | BeansException optionalLibrary) {
            return null;
        }
    }

    private static Stream<String> storedCalls(Class<?> type) {
        return hasClient(type)
                ? ClassFiles.methodsIfReadable(type).stream().flatMap(code -> storedCalls(type, code))
                : Stream.empty();
    }

    /** A method that uses {@code immediately()} may need no outbox. */
    private static Stream<String> storedCalls(Class<?> type, MethodCode code) {
        List<MethodRef> calls = code.ops().stream()
                .flatMap(op -> Stream.ofNullable(op.callee()))
                .toList();
        return calls.stream().anyMatch(call -> call.name().equals("immediately"))
                ? Stream.empty()
                : calls.stream()
                        .filter(call -> call.owner().startsWith("dev/inlay/")
                                && STORED_CALL.matcher(call.shortName()).matches())
                        .map(call -> type.getName() + " calls " + call.shortName());
    }

    private static boolean hasClient(Class<?> type) {
        try {
            return Stream.of(type.getDeclaredFields()).map(Field::getType).anyMatch(CLIENTS::contains);
        } catch (LinkageError optionalLibrary) {
            // A bean that is never created may refer to classes that are missing.
            return false;
        }
    }
}
