package dev.inlay.background;

import brave.Tracing;
import brave.baggage.BaggageField;
import brave.baggage.BaggagePropagation;
import brave.baggage.BaggagePropagationConfig.SingleBaggageField;
import brave.propagation.B3Propagation;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import dev.inlay.binding.Binding;
import dev.inlay.job.Job;
import dev.inlay.job.TaskOptions;
import dev.inlay.pubsub.Topic;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import io.micrometer.context.ContextRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.brave.bridge.BraveBaggageManager;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;

/** An application with a small pool, the common kinds of advice, and a second database for each of two tenants. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableAsync(proxyTargetClass = true)
@EnableCaching
@EnableRetry
@EnableMethodSecurity
@Import({Office.Desk.class, Office.Streams.class, Office.Batches.class, Tasks.class, Office.Witness.class})
class Office {

    static final int POOL_SIZE = 5;
    static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    static ConfigurableApplicationContext start(Path home, String... properties) {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);
        SpringApplicationBuilder app = new SpringApplicationBuilder(Office.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=office",
                        "spring.main.banner-mode=off",
                        "logging.level.dev.inlay.spring.internal.actor=error",
                        "HOME=" + home,
                        "inlay.outbox.enabled=false",
                        "inlay.components.pubsub.type=pubsub.in-memory",
                        "inlay.components.statestore.type=state.in-memory",
                        "inlay.components.statestore.metadata.actorStateStore=true");
        for (String method : Work.METHODS) {
            String binding = "inlay.components." + method.toLowerCase(Locale.ROOT);
            app.properties(binding + ".type=bindings.cron", binding + ".metadata.schedule=@every 24h");
        }
        return app.properties(properties).run("--inlay.isolated=false");
    }

    static String newDatabase() {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
        new JdbcTemplate(new DriverManagerDataSource(url)).execute("CREATE TABLE notes (id VARCHAR(36))");
        return url;
    }

    @Bean
    DataSource dataSource(Environment environment) {
        if (!environment.containsProperty("tenants")) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(newDatabase());
            pool.setMaximumPoolSize(POOL_SIZE);
            return pool;
        }
        AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
                return TENANT.get();
            }
        };
        routing.setDefaultTargetDataSource(new DriverManagerDataSource(newDatabase()));
        routing.setTargetDataSources(Map.of(
                "north",
                new DriverManagerDataSource(newDatabase()),
                "south",
                new DriverManagerDataSource(newDatabase())));
        routing.afterPropertiesSet();
        return new LazyConnectionDataSourceProxy(routing);
    }

    @Bean
    ThreadPoolTaskExecutor mail() {
        return new ThreadPoolTaskExecutor();
    }

    @Bean
    CacheManager caches() {
        return new ConcurrentMapCacheManager();
    }

    @Bean
    Tracing tracing() {
        return Tracing.newBuilder()
                .propagationFactory(BaggagePropagation.newFactoryBuilder(B3Propagation.FACTORY)
                        .add(SingleBaggageField.local(BaggageField.create("plan")))
                        .build())
                .build();
    }

    @Bean
    Tracer tracer(Tracing tracing) {
        return new BraveTracer(
                tracing.tracer(),
                new BraveCurrentTraceContext(tracing.currentTraceContext()),
                new BraveBaggageManager());
    }

    @Bean
    ObservationRegistry observations(Tracer tracer) {
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(new DefaultTracingObservationHandler(tracer));
        return registry;
    }

    @Aspect
    @Order(0)
    static class Witness {
        @Around("execution(* dev.inlay.background.Work.*(String)) || execution(* dev.inlay.background.Tasks.*(String))")
        @Nullable Object see(ProceedingJoinPoint call) throws Throwable {
            Script script = Script.of(call.getArgs()[0]);
            try {
                Object result = call.proceed();
                script.calls.incrementAndGet();
                script.returned.complete(true);
                return result;
            } catch (RuntimeException e) {
                script.failure.complete(e);
                throw e;
            }
        }
    }

    @Activities
    public static class Desk extends Work {}

    /** Is apart from {@link Work}, because an activity cannot return a {@code Flux}. */
    static class Streams {
        @Job("flux-*")
        @Topic(name = "flux", metadata = "deliveryMaxAttempts=2")
        @Binding("flux")
        public Flux<String> flux(String id) {
            return Script.runAfterElements(id);
        }
    }

    static class Batches {
        @Topic(name = "batch", maxEvents = 4, maxWaitMillis = 30_000)
        public void batch(List<String> ids) {
            ids.forEach(Script::run);
        }
    }

    @Actor("Clerk")
    public static class Clerk extends Work {
        private final ActorContext context;

        Clerk(ActorContext context) {
            this.context = context;
        }

        @Reminder
        public Flux<String> flux(String id) {
            return Script.runAfterElements(id);
        }

        /** Enqueues a script, and then runs the one that the actor's id names. */
        public void delegate(String id) {
            context.jobClient()
                    .blocking()
                    .enqueue(
                            Tasks.class,
                            tasks -> tasks.plain(id),
                            TaskOptions.now().withKey(id));
            Script.run(context.key().id());
        }

        public void remind(String method) {
            context.createReminder(
                    method, Schedule.after(Duration.ZERO), context.key().id());
        }
    }

    @Workflow
    public static class Errand {
        private final Desk desk;

        Errand(Desk desk) {
            this.desk = desk;
        }

        @Run
        public void run(String method, String id) {
            ReflectionUtils.invokeMethod(ClassUtils.getMethod(Work.class, method, String.class), desk, id);
        }
    }

    /** Runs a script in a child, in a workflow that it starts, and again after it has continued as new. */
    @Workflow
    public static class Tour {
        private final WorkflowContext flow;

        Tour(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public void run(String id, boolean hasContinued) {
            flow.child(Errand.class).run("plain", id);
            if (!hasContinued) {
                flow.start(Errand.class, StartOptions.withId("beside-" + id), errand -> errand.run("plain", id));
                flow.continueAsNew(id, true);
            }
        }
    }
}
