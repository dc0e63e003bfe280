package com.example.runs.rules;

import static com.example.runs.Instance.LIMIT;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.example.runs.Access;
import com.example.runs.Instance;
import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.Reminder;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** An application whose methods run scripts. */
@EnableAutoConfiguration
@EnableScheduling
@EnableAsync(proxyTargetClass = true)
@Import({Chores.class, Studio.Steps.class, Studio.Tenants.class, Studio.Audit.class})
class Studio {
    final List<Throwable> handledErrors = new CopyOnWriteArrayList<>();
    final List<Observation.Context> scheduledExecutions = new CopyOnWriteArrayList<>();
    final CountDownLatch closing = new CountDownLatch(1);

    static Instance start(Access access, HikariDataSource pool, Path home) {
        return start(access, pool, home, "5s");
    }

    static Instance start(Access access, HikariDataSource pool, Path home, String grace) {
        return Instance.start(Studio.class, access, pool, home, "short=500ms", "inlay.shutdown-grace=" + grace);
    }

    @EventListener(ContextClosedEvent.class)
    void closes() {
        closing.countDown();
    }

    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
        ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
        scheduler.setErrorHandler(handledErrors::add);
        return scheduler;
    }

    @Bean
    ObservationHandler<Observation.Context> scheduleObserver() {
        return new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return context instanceof ScheduledTaskObservationContext;
            }

            @Override
            public void onStop(Observation.Context context) {
                scheduledExecutions.add(context);
            }
        };
    }

    @Aspect
    @Order(0)
    static class Tenants {
        @Around("within(com.example.runs.rules.Chores) && execution(* forEachTenant(..))")
        Object twice(ProceedingJoinPoint call) throws Throwable {
            call.proceed();
            return call.proceed();
        }

        @Around("within(com.example.runs.rules.Chores) && execution(* inLoop(..))")
        Object loop(ProceedingJoinPoint call) throws Throwable {
            int tenant = 0;
            do {
                call.proceed();
            } while (++tenant < 2);
            return null;
        }

        @Around("within(com.example.runs.rules.Chores) && execution(* inLambda(..))")
        Object lambda(ProceedingJoinPoint call) throws Throwable {
            List.of("north", "south").forEach(_ -> assertDoesNotThrow(() -> call.proceed()));
            return call.getArgs().length == 0 ? call.proceed() : null;
        }

        @Around("within(com.example.runs.rules.Chores) && execution(* logged(..))")
        Object log(ProceedingJoinPoint call) throws Throwable {
            Logger log = LoggerFactory.getLogger(Tenants.class);
            if (!log.isInfoEnabled()) {
                return call.proceed();
            }
            for (Object argument : call.getArgs()) {
                log.debug("{} gets {}", call.getSignature(), argument);
            }
            try {
                Object result = call.proceed();
                log.debug("The result is {}", result);
                return result;
            } finally {
                log.debug("{} has ended", call);
            }
        }
    }

    @Aspect
    static class Audit {
        @Around("within(com.example.runs.rules.Chores) && execution(* audited(..))")
        Object pass(ProceedingJoinPoint call) throws Throwable {
            return call.proceed();
        }
    }

    public interface Payments {
        @Activity(value = "pay", attempts = 1)
        void charge(String id) throws Exception;
    }

    @Activities
    public static class Steps implements Payments {
        @Override
        public void charge(String id) throws Exception {
            Script.run(id);
        }

        @Activity(attempts = 1)
        public void once(String id) throws Exception {
            Script.run(id);
        }

        @Activity(heartbeatTimeout = "${short}", timeout = "3d", backoff = "${absent:10ms}", maxBackoff = "3d")
        public void beating(String id) throws Exception {
            Script.run(id);
        }

        @Activity(attempts = 1, timeout = "${short}")
        public void impatient(String id) throws Exception {
            Script.run(id);
        }
    }

    @Workflow(timeout = "3d")
    public static class OneStep {
        private final Steps steps;

        OneStep(Steps steps) {
            this.steps = steps;
        }

        static void start(Instance app, String method, Script script) {
            app.workflows().start(OneStep.class, script.id(), flow -> flow.run(method, script.id()));
        }

        static String result(Instance app, Script script) {
            return app.bean(WorkflowClient.class)
                    .result(script.id(), String.class)
                    .block(LIMIT);
        }

        @Run
        public String run(String method, String id) {
            try {
                ReflectionUtils.invokeMethod(ClassUtils.getMethod(Steps.class, method, String.class), steps, id);
                return "done";
            } catch (ActivityFailure failure) {
                return failure.activity() + ": " + failure.reason();
            }
        }
    }

    @Workflow(timeout = "${short}")
    public static class Endless {
        private final WorkflowContext flow;

        Endless(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public void run() {
            flow.await(() -> false);
        }
    }

    @Actor(value = "Impatient", idleTimeout = "3d", callTimeout = "${short}")
    public static class Impatient {
        public void hang() throws InterruptedException {
            Script.awaitInterrupt();
        }
    }

    @Actor("Alarm")
    public static class Alarm {
        private final ActorContext context;

        Alarm(ActorContext context) {
            this.context = context;
        }

        public void set() {}

        @Reminder(dueTime = "${short}", period = "3d", ttl = "${absent:30d}")
        public void ring() throws Exception {
            Script.run(context.id());
        }
    }
}
