package com.example.kiosk;

import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.MDC;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.annotation.Transactional;

/** The application that has written the fixture of {@link StoredMySqlApplicationTests}, so its names and steps must never change. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration(
        excludeName = {
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
            "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
            "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration"
        })
class Kiosk {

    final List<String> calls = new CopyOnWriteArrayList<>();

    static ConfigurableApplicationContext start(String url, Path home, TimeSource time) {
        InlayRuntimeCustomizer clock = runtime -> runtime.time(time);
        return new SpringApplicationBuilder(Kiosk.class)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("stoppedClock", clock))
                .run(
                        "--spring.application.name=kiosk",
                        "--spring.main.banner-mode=off",
                        "--spring.datasource.url=" + url,
                        "--spring.data.jpa.repositories.enabled=false",
                        "--HOME=" + home,
                        "--inlay.isolated=false",
                        "--inlay.host-address=127.0.0.1",
                        "--inlay.cluster.store=mysql",
                        "--inlay.workflows.compact-history=true",
                        "--inlay.background.context.mdc=tenant");
    }

    @Topic(name = "sales")
    void record(String text) {
        calls.add(text + " of " + MDC.get("tenant"));
    }

    @Durable
    public void restock(String text) {
        record(text);
    }

    @Job("count")
    public void count(String text) {
        record(text);
    }

    @Activities("Till")
    static class Till {
        private final Kiosk kiosk;

        Till(Kiosk kiosk) {
            this.kiosk = kiosk;
        }

        @Transactional
        public String book(String text) {
            kiosk.record(text);
            return text;
        }
    }

    @Workflow("Sale")
    static class Sale {
        private final WorkflowContext flow;
        private final Till till;
        private String payment = "";

        Sale(WorkflowContext flow, Till till) {
            this.flow = flow;
            this.till = till;
        }

        @Run
        public String run(String product) {
            String booked = till.book(product);
            flow.await(() -> !payment.isEmpty());
            return booked + " by " + till.book(payment);
        }

        @Signal
        public void pay(String means) {
            payment = means;
        }
    }
}
