package com.example.harbor;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import dev.inlay.actor.Timer;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.TaskOptions;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.outbox.Inbox;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** An application with no property of Inlay but those that keep it apart from other tests. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration(
        excludeName = {
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
            "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
            "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration"
        })
@Import({Harbor.Work.class, Harbor.Listeners.class})
class Harbor {

    /** What the methods of all instances have done. */
    static final List<String> DONE = new CopyOnWriteArrayList<>();

    /** While it is set, the methods that take long do not end. */
    static volatile boolean isSlow;

    static ConfigurableApplicationContext start(Path home, String url, String... more) {
        Stream<String> common = Stream.of(
                "--spring.datasource.url=" + url,
                "--spring.main.banner-mode=off",
                "--spring.data.jpa.repositories.enabled=false",
                "--HOME=" + home,
                "--inlay.isolated=false",
                "--inlay.host-address=127.0.0.1",
                "--inlay.outbox.create-tables=true",
                "--inlay.background.keep-alive=false",
                "--inlay.shutdown-grace=2s");
        return new SpringApplicationBuilder(Harbor.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties("spring.application.name=harbor")
                .run(Stream.concat(common, Stream.of(more)).toArray(String[]::new));
    }

    static class Work {

        private final JdbcTemplate database;
        private final BlockingJobClient jobs;

        Work(JdbcTemplate database, BlockingJobClient jobs) {
            this.database = database;
            this.jobs = jobs;
        }

        @Durable
        public void note(String text) {
            DONE.add(text);
        }

        @Durable
        public void export(String name) throws InterruptedException {
            DONE.add("began " + name);
            while (isSlow) {
                Thread.sleep(20);
            }
            DONE.add(name);
        }

        @Durable
        public void page(int number) throws InterruptedException {
            if (number == 1) {
                jobs.enqueue(Work.class, work -> work.page(2), TaskOptions.now().withKey("import"));
            }
            export("page " + number);
        }

        @Durable(timeout = "1s", attempts = 2, backoff = "10ms")
        public void archive(String slowStatement) {
            DONE.add("began after " + database.queryForObject("select count(*) from archive", Integer.class));
            database.execute(slowStatement);
        }

        @Durable(timeout = "1s", attempts = 1)
        @Transactional
        public void report(String slowQuery) {
            database.update("update reports set runs = runs + 1");
            DONE.add("report");
            database.execute(slowQuery);
        }
    }

    @ConditionalOnProperty("harbor.listens")
    static class Listeners {

        private final Inbox inbox;

        Listeners(Inbox inbox) {
            this.inbox = inbox;
        }

        @Topic(name = "placed")
        @Transactional
        public void placed(CloudEvent<String> event) {
            DONE.add("placed " + event.data() + " " + inbox.firstTime(event));
        }

        @Topic(name = "paid")
        @Transactional
        public void paid(CloudEvent<String> event) {
            DONE.add("paid " + event.data() + " " + inbox.firstTime(event));
        }
    }

    public interface Cart {
        void begin();

        void change(String how) throws InterruptedException;
    }

    @Actor("Cart")
    static class CartActor implements Cart {

        private final ActorContext context;

        CartActor(ActorContext context) {
            this.context = context;
        }

        @Override
        public void begin() {
            context.createReminder("expire", Schedule.after(Duration.ofSeconds(2)));
            context.createTimer("idle", Schedule.after(Duration.ofSeconds(2)));
        }

        /** Both become due during this call. */
        @Override
        public void change(String how) throws InterruptedException {
            if (how.equals("deleted")) {
                context.deleteReminder("expire");
                context.deleteTimer("idle");
            } else if (how.equals("replaced")) {
                context.createReminder("expire", Schedule.after(Duration.ofHours(1)));
                context.createTimer("idle", Schedule.after(Duration.ofHours(1)));
            }
            Thread.sleep(3500);
        }

        @Reminder
        void expire() {
            DONE.add("reminder " + context.key().id());
        }

        @Timer
        void idle() {
            DONE.add("timer " + context.key().id());
        }
    }
}
