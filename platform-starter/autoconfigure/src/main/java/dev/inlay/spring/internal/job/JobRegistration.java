package dev.inlay.spring.internal.job;

import dev.inlay.InlayRuntime;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.call.MethodInvoker;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.job.control.JobInspection;
import dev.inlay.internal.job.run.JobDefinition;
import dev.inlay.internal.job.run.JobPolicy;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.typed.declaration.Values;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.JobProperties;
import dev.inlay.spring.internal.call.BeanInvoker;
import dev.inlay.spring.internal.call.DurableTransactions;
import dev.inlay.spring.internal.method.InvalidBeanMethodException;
import dev.inlay.time.TimeSource;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.StringValueResolver;
import org.springframework.util.function.SingletonSupplier;

/** Turns the annotated methods into the job methods of the runtime. Only for the thread that starts the application. */
final class JobRegistration {

    private static final Logger LOG = LoggerFactory.getLogger(JobRegistration.class);

    /** Leaves room for the prefix and the key in the name of a task. */
    private static final int MAX_DURABLE_NAME = 200;

    private final ListableBeanFactory beans;
    private final StringValueResolver expressions;
    private final JobRegistry registry;
    private final JobClient client;
    private final JobInspection inspection;
    private final TimeSource time;
    private final MethodSelection selection;
    private final JsonCodec json;
    private final Supplier<JsonCodec> checkedJson;
    private final JobContracts contracts;
    private final Map<String, AnnotatedJob> owners = new HashMap<>();
    private final Map<String, AnnotatedJob> formerOwners = new HashMap<>();
    private final List<ProxyRecorder.Target> targets = new ArrayList<>();
    private final Map<String, JobOptions> schedules = new HashMap<>();

    JobRegistration(ListableBeanFactory beans, StringValueResolver expressions, InlayRuntime runtime) {
        JobProperties settings = beans.getBean(InlayProperties.class).jobs();
        BlockContext context = runtime.client(LazyWorkflows.class).context();
        JsonCodec codec = context.json();
        this.beans = beans;
        this.expressions = expressions;
        this.registry = runtime.client(JobRegistry.class);
        this.client = runtime.client(JobClient.class);
        this.inspection = runtime.client(JobInspection.class);
        this.time = context.time();
        this.selection = new MethodSelection(settings.include(), settings.exclude());
        this.json = codec;
        this.checkedJson = SingletonSupplier.of(() -> Values.ofTasks(codec));
        this.contracts = new JobContracts(runtime.client(Contracts.class), codec, checkedJson);
    }

    /**
     * @param texts replaces placeholders in names
     * @return the schedules that the methods declare
     */
    Map<String, JobOptions> register(List<AnnotatedJob> methods, StringValueResolver texts, AbsentBeans absent) {
        InjectedBean injected = new InjectedBean((ConfigurableListableBeanFactory) beans);
        MethodNames names = new MethodNames(methods, texts, injected);
        Set<String> configurable = new TreeSet<>();
        for (AnnotatedJob method : methods) {
            try {
                MethodName name = names.of(method);
                reserve(name.current(), method);
                reserveFormer(name, method);
                name.configurable().forEach(each -> configurable.add(MethodNames.storable(each)));
                JobDefinition definition =
                        method.annotation() instanceof Job job ? ofJob(name, method, job) : ofDurable(name, method);
                registry.add(definition, contracts.declare(method, definition));
                Optional.ofNullable(DeclaredPolicy.retentionOf(method.annotation(), expressions))
                        .ifPresent(rule -> registry.retention().set(definition.name(), rule));
                if (method.annotation() instanceof Durable durable && durable.keepArguments()) {
                    registry.keepArgumentsOf(definition.name());
                }
            } catch (IllegalArgumentException | BeansException e) {
                throw method.invalid("cannot be scheduled: " + ErrorMessages.of(e));
            }
        }
        FailureMethods.register(targets, registry);
        ProxyRecorder recorder = new ProxyRecorder(targets, new TargetChoice(injected), absent);
        targets.stream()
                .filter(target -> target.definition().jobs().isEmpty())
                .forEach(target -> recorder.prepare(target.job().beanClass()));
        registry.tasks().setRecorder(recorder);
        beans.getBeanProvider(MeterRegistry.class)
                .ifUnique(meters -> JobMeters.bind(registry, new MethodStatuses(client, inspection, time), meters));
        selection.warnOfUnused(configurable);
        return schedules;
    }

    private void reserve(String name, AnnotatedJob method) {
        AnnotatedJob other = owners.put(name, method);
        if (formerOwners.containsKey(name)) {
            throw formerNameInUse(name, formerOwners.get(name), method);
        } else if (other == null) {
            return;
        }
        throw method.invalid(
                method.annotation() instanceof Job
                        ? "is for the job '" + name + "', as " + other.method()
                                + " is (expected: one method for each job)"
                        : "has the name '" + name + "', as " + other.method().signature()
                                + " has (cure: give one of them another name, as in @Durable(\"send-reminder\"))");
    }

    private void reserveFormer(MethodName name, AnnotatedJob method) {
        for (String former : name.given()) {
            MethodNames.check(former);
            if (former.endsWith("*") && !method.isHandler()) {
                throw method.invalid("has the former name '" + former + "' (expected: no * at the end)");
            }
            AnnotatedJob other = owners.getOrDefault(former, formerOwners.put(former, method));
            if (other != null && !other.equals(method)) {
                throw formerNameInUse(former, method, other);
            }
        }
    }

    private static InvalidBeanMethodException formerNameInUse(String name, AnnotatedJob renamed, AnnotatedJob other) {
        return renamed.invalid("has the former name '" + name + "', which "
                + other.method().signature() + " also has (expected: one method for the stored work of each name)");
    }

    private boolean isSelected(MethodName name) {
        return selection.has(
                name.configurable().stream().map(MethodNames::storable).toList());
    }

    private JobDefinition ofJob(MethodName names, AnnotatedJob method, Job job) {
        String name = names.current();
        if (AnnotatedElementUtils.hasAnnotation(method.method().method(), Durable.class)) {
            throw method.invalid("also has @Durable (expected: only one of them)");
        }
        if (!method.scheduled().isEmpty()) {
            LOG.warn(
                    "The method {} has @Scheduled beside @Job, so Spring also runs it on every instance (cure: replace @Job with @Durable)",
                    method.method());
        }
        JobMethod handler = JobMethod.of(method.method());
        JobPolicy policy = DeclaredPolicy.of(job, 0, 0, expressions);
        if (!method.isHandler()) {
            if (name.endsWith("*")) {
                throw method.invalid("has a schedule and the pattern '" + name + "' (expected: the name of one job)");
            }
            if (handler.hasData()) {
                throw method.invalid(
                        "has a schedule and a parameter for data (expected: none; a declared job has no data)");
            }
            MethodNames.check(name);
            String schedule = DeclaredSchedule.of(job, expressions);
            if (schedule != null) {
                declare(name, JobOptions.cron(DeclaredSchedule.withSpringMeaning(schedule)), policy);
            }
        }
        String stored = MethodNames.storable(name);
        return new JobDefinition(
                stored,
                List.of(name),
                false,
                isSelected(names) ? Duration.ZERO : null,
                policy,
                method.method().invoker(BeanInvoker.class),
                (due, data) -> handler.arguments(due, data, json),
                names.former());
    }

    private void declare(String name, JobOptions options, JobPolicy policy) {
        schedules.put(name, policy.attempts() == 0 ? options : options.withFailurePolicy(policy.fallback()));
    }

    static void checkDurableName(String name, AnnotatedJob method) {
        MethodNames.check(name);
        if (name.length() > MAX_DURABLE_NAME || name.endsWith("*")) {
            throw method.invalid("has the name '" + name + "' (expected: at most " + MAX_DURABLE_NAME
                    + " characters, and no * at the end)");
        }
    }

    static JobPolicy policyOfDurable(AnnotatedJob method, StringValueResolver expressions) {
        int attempts = method.scheduled().isEmpty() ? JobPolicy.DEFAULT_ATTEMPTS : 1;
        // Each of several schedules is a job of its own.
        return DeclaredPolicy.of(
                method.annotation(), attempts, method.scheduled().size() > 1 ? 1 : 0, expressions);
    }

    private JobDefinition ofDurable(MethodName names, AnnotatedJob method) {
        String name = names.current();
        checkDurableName(name, method);
        boolean isScheduled = !method.scheduled().isEmpty();
        if (!isScheduled && (method.method().method().getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) != 0) {
            throw method.invalid("is private or static, so it cannot be enqueued (cure: remove that modifier)");
        }
        beans.getBeanProvider(DurableTransactions.class)
                .ifAvailable(
                        each -> each.check(method.beanClass(), method.method().method(), isSelected(names)));
        JobPolicy policy = policyOfDurable(method, expressions);
        TaskArguments arguments = TaskArguments.of(method, checkedJson.get());
        ScheduledMethod scheduled = isScheduled
                ? ScheduledMethod.of(name, method, beans, expressions, client, time, isSelected(names))
                : ScheduledMethod.NONE;
        scheduled.jobs().stream().skip(1).forEach(job -> reserve(job, method));
        scheduled.schedules().forEach((job, options) -> declare(job, options, policy));
        MethodInvoker invoker = method.method().invoker(BeanInvoker.class);
        DurableScheduling spring = isScheduled ? ScheduledMethod.scheduling(method, beans) : null;
        JobDefinition definition = new JobDefinition(
                name,
                scheduled.jobs(),
                true,
                isSelected(names) ? scheduled.runsAfter() : null,
                policy,
                spring == null ? invoker : new ScheduledInvoker(invoker, method, spring.registrar()),
                (due, data) -> arguments.read(data),
                names.former());
        targets.add(new ProxyRecorder.Target(method, definition, arguments));
        return definition;
    }
}
