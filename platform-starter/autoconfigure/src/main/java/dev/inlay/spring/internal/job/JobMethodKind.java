package dev.inlay.spring.internal.job;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.call.StoredContext;
import dev.inlay.internal.job.control.HistoryLimits;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.job.store.RetentionRules;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobOptions;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.JobProperties;
import dev.inlay.spring.internal.method.BeanMethod;
import dev.inlay.spring.internal.method.MethodKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.StringValueResolver;

/** Registers the methods with {@link Job @Job} and {@link Durable @Durable}, and collects the schedules that they declare. */
public final class JobMethodKind implements MethodKind<Job>, BeanFactoryAware {

    private final StringValueResolver texts;
    private final StringValueResolver expressions;
    private final List<AnnotatedJob> unregistered = new ArrayList<>();
    private Map<String, JobOptions> declared = Map.of();
    private @Nullable ListableBeanFactory beans;

    /** @param texts replaces placeholders */
    public JobMethodKind(StringValueResolver texts) {
        this(texts, texts);
    }

    /**
     * @param texts replaces placeholders in names
     * @param expressions replaces placeholders and expressions in schedules
     */
    public JobMethodKind(StringValueResolver texts, StringValueResolver expressions) {
        this.texts = texts;
        this.expressions = expressions;
    }

    @Override
    public Class<Job> annotation() {
        return Job.class;
    }

    @Override
    public void add(BeanMethod method, Job job) {
        unregistered.add(new AnnotatedJob(method, job));
    }

    @Override
    public void setBeanFactory(BeanFactory beans) {
        this.beans = (ListableBeanFactory) beans;
    }

    /** The methods with {@link Durable @Durable}, whose names must differ from those of the others. */
    public MethodKind<Durable> durable() {
        return new MethodKind<>() {
            @Override
            public Class<Durable> annotation() {
                return Durable.class;
            }

            @Override
            public void add(BeanMethod method, Durable durable) {
                unregistered.add(new AnnotatedJob(method, durable));
            }

            /** An application without any job method may still enqueue tasks for others. */
            @Override
            public void checkSettings() {
                InlayRuntime runtime = unregistered.isEmpty()
                        ? factory().getBeanProvider(InlayRuntime.class).getIfAvailable()
                        : null;
                if (runtime != null) {
                    configure(runtime);
                    TargetChoice none = new TargetChoice(new InjectedBean(factory()));
                    runtime.client(JobRegistry.class)
                            .tasks()
                            .setRecorder(new ProxyRecorder(List.of(), none, absentBeans(runtime)));
                }
            }

            @Override
            public void register(InlayRuntime runtime) {
                JobMethodKind.this.register(runtime);
            }
        };
    }

    @Override
    public void register(InlayRuntime runtime) {
        if (!unregistered.isEmpty()) {
            configure(runtime);
            declared = new JobRegistration(factory(), expressions, runtime)
                    .register(unregistered, texts, absentBeans(runtime));
            unregistered.clear();
        }
    }

    private AbsentBeans absentBeans(InlayRuntime runtime) {
        return new AbsentBeans(factory(), texts, expressions, runtime);
    }

    private ConfigurableListableBeanFactory factory() {
        return (ConfigurableListableBeanFactory) Objects.requireNonNull(beans);
    }

    /** Applies the settings that also concern the jobs without a method. */
    public void configure(InlayRuntime runtime) {
        BeanFactory factory = factory();
        JobRegistry registry = runtime.client(JobRegistry.class);
        JobProperties settings = factory.getBean(InlayProperties.class).jobs();
        JobProperties.History history = settings.history();
        registry.retention()
                .setStandard(RetentionRules.Rule.parse("inlay.jobs.failed-retention", settings.failedRetention()));
        registry.setHistory(
                new HistoryLimits(history.maxAge(), history.maxSize().toBytes()));
        factory.getBeanProvider(StoredContext.class).ifAvailable(registry::setContext);
    }

    /** The declared schedules, by the names of their jobs. */
    public Map<String, String> schedules() {
        Map<String, String> schedules = new HashMap<>();
        declared.forEach((name, job) -> {
            if (job.schedule() != null) {
                schedules.put(name, job.schedule());
            }
        });
        return Map.copyOf(schedules);
    }

    /** The declared jobs by their names, including those that run once. */
    public Map<String, JobOptions> declared() {
        return Map.copyOf(declared);
    }
}
