package dev.inlay.spring.internal.job;

import dev.inlay.InlayRuntime;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.call.Invocation;
import dev.inlay.internal.call.MethodInvoker;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.internal.job.run.JobDefinition;
import dev.inlay.internal.job.run.JobPolicy;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.typed.declaration.Values;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.job.ProxyRecorder.Target;
import dev.inlay.spring.internal.method.InvalidBeanMethodException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.SpringProxy;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.StringValueResolver;
import reactor.core.publisher.Mono;

/**
 * The targets of tasks whose bean only other instances have. They are no part of this instance's contract, so that tasks which no running
 * instance can run are still reported. Thread-safe.
 *
 * @param texts replaces placeholders in names
 * @param expressions replaces placeholders and expressions in the other attributes
 */
record AbsentBeans(
        ConfigurableListableBeanFactory beans,
        StringValueResolver texts,
        StringValueResolver expressions,
        InlayRuntime runtime) {

    /**
     * Returns the function that finds the target for each method of the type. May read class files.
     *
     * @throws IllegalArgumentException if the type has no method for tasks
     */
    Function<Method, Target> targetsOf(Class<?> type) {
        if (SpringProxy.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException(
                    type.getSimpleName()
                            + " is the class of Spring's proxy for a bean (cure: name the class of the bean or an interface; instead of bean.getClass(), call AopUtils.getTargetClass(bean))");
        }
        try {
            // A bean that is here, and lacks the annotation, is a mistake.
            WorkerModel worker =
                    beans.getBeanNamesForType(type, true, false).length == 0 ? WorkerModel.of(type, beans) : null;
            List<AnnotatedJob> candidates = worker == null ? List.of() : worker.methodsOf(type);
            if (worker == null || candidates.isEmpty()) {
                throw new IllegalArgumentException("no bean of the type " + type.getSimpleName()
                        + " has a method with @Durable (cure: annotate the method that the task calls)");
            }
            MethodNames names = new MethodNames(worker.methods(), texts, worker.injected());
            TargetChoice choice = new TargetChoice(worker.injected());
            return called -> {
                AnnotatedJob job = choice.select(type, called, candidates);
                return target(job, names.of(job));
            };
        } catch (InvalidBeanMethodException e) {
            throw new IllegalArgumentException(ErrorMessages.of(e), e);
        }
    }

    private Target target(AnnotatedJob job, MethodName names) {
        JobRegistry registry = runtime.client(JobRegistry.class);
        boolean hasClass = !Modifier.isAbstract(job.beanClass().getModifiers());
        String name = hasClass ? names.current() : names.released();
        if (job.givenName().isEmpty()) {
            checkDefaultName(job, name, hasClass, registry);
        }
        JsonCodec json =
                Values.ofTasks(runtime.client(LazyWorkflows.class).context().json());
        TaskArguments arguments;
        JobPolicy policy;
        try {
            JobRegistration.checkDurableName(name, job);
            arguments = TaskArguments.of(job, json);
            policy = JobRegistration.policyOfDurable(job, expressions);
        } catch (IllegalArgumentException | InvalidBeanMethodException e) {
            throw new IllegalArgumentException(
                    "the method " + job.method() + " cannot be enqueued: " + ErrorMessages.of(e), e);
        }
        JobDefinition definition = new JobDefinition(
                name,
                List.of(),
                true,
                null,
                policy,
                new NoInvoker(),
                (task, data) -> arguments.read(data),
                names.former());
        Contracts contracts = runtime.client(Contracts.class);
        // The parameters of an interface may have other names than those of its class, so they are bound by position.
        if (hasClass) {
            registry.tasks().setStamp(name, contracts.stampOf(JobContracts.ofTask(job, definition, arguments)));
        }
        if (!properties().isolated()) {
            contracts.undeclared().subscribe(whenRead -> warnWithoutWorker(job, name, contracts));
        }
        return new Target(job, definition, arguments);
    }

    private static void checkDefaultName(AnnotatedJob job, String name, boolean hasClass, JobRegistry registry) {
        String problem = !hasClass
                ? "this instance does not know the class of its bean, after which its tasks are named"
                : registry.methodNames().contains(name) ? "another method of this instance has its name" : null;
        if (problem != null) {
            throw new IllegalArgumentException(
                    "the method " + job.method() + " cannot be enqueued without its bean, because " + problem
                            + " (cure: give the method a name, as in @Durable(\"send-reminder\"))");
        }
    }

    private static void warnWithoutWorker(AnnotatedJob job, String name, Contracts contracts) {
        if (!contracts.isHandledByPeer(WorkKind.TASK, name) && !contracts.isHandledByPeer(WorkKind.SCHEDULE, name)) {
            LoggerFactory.getLogger(AbsentBeans.class)
                    .warn(
                            "This instance has no bean of the type {}, so the tasks of '{}' wait for an instance that has one (cure: declare that bean, or run a worker with the same spring.application.name and database)",
                            job.beanClass().getSimpleName(),
                            name);
        }
    }

    private InlayProperties properties() {
        return beans.getBean(InlayProperties.class);
    }

    /** Is never called, because the registry does not get the method. */
    private static final class NoInvoker implements MethodInvoker {

        @Override
        public int capacity() {
            return 0;
        }

        @Override
        public <T> Mono<T> admit(int priority, Mono<T> work) {
            return Mono.error(new IllegalStateException("this instance has no bean with the method"));
        }

        @Override
        public Mono<Void> invoke(Invocation invocation, @Nullable Object... arguments) {
            return admit(0, Mono.empty());
        }
    }
}
