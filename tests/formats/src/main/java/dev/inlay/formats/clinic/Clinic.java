package dev.inlay.formats.clinic;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobContext;
import dev.inlay.pubsub.Topic;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Query;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.MDC;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.Transactional;

@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration(
        excludeName = {
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
            "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
            "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration"
        })
@Import(Clinic.Reception.class)
class Clinic {

    /** What the methods of one deployment have received. Until the ward is open, some of them fail. */
    record Ward(boolean isOpen, Set<String> received) {

        Ward(boolean isOpen) {
            this(isOpen, ConcurrentHashMap.newKeySet());
        }

        void admit(String payload, String excuse) {
            if (!isOpen) {
                throw new IllegalStateException(excuse);
            }
            received.add(payload);
        }
    }

    public interface Patient {
        void admit(String diagnosis, String medicine);

        String diagnosis();
    }

    @Actor("Patient")
    static class PatientActor implements Patient {

        private final ActorContext context;
        private final ActorState<String> diagnosis;
        private final Ward ward;

        PatientActor(ActorContext context, ActorState<String> diagnosis, Ward ward) {
            this.context = context;
            this.diagnosis = diagnosis;
            this.ward = ward;
        }

        @Override
        public void admit(String text, String medicine) {
            diagnosis.set(text);
            context.createReminder("take", Schedule.every(Duration.ofSeconds(1)), medicine);
        }

        @Override
        public String diagnosis() {
            return diagnosis.get().orElseThrow();
        }

        @Reminder
        public void take(String medicine) {
            ward.received().add(medicine);
        }
    }

    @Activities
    static class Laboratory {

        @Transactional
        public String analyze(String sample) {
            return sample.replace("input", "result");
        }
    }

    @Workflow("Treatment")
    static class Treatment {

        private final WorkflowContext flow;
        private final Laboratory laboratory;
        private final List<String> notes = new ArrayList<>();

        Treatment(WorkflowContext flow, Laboratory laboratory) {
            this.flow = flow;
            this.laboratory = laboratory;
        }

        @Run
        public String run(String sample) {
            String result = laboratory.analyze(sample);
            notes.add(result);
            flow.await(() -> notes.contains("discharged"));
            return sample + " " + String.join(" ", notes.stream().sorted().toList());
        }

        @Signal
        public void note(String text) {
            notes.add(text);
        }

        @Query
        public int notes() {
            return notes.size();
        }
    }

    static class Reception {

        private final Ward ward;

        Reception(Ward ward) {
            this.ward = ward;
        }

        @Durable
        public void invite(String letter) {
            ward.received().add(letter);
            ward.received().add(String.valueOf(MDC.get("tenant")));
        }

        @Durable(keepArguments = true)
        public void register(String form) {
            JobContext.current().log("secret-of-log");
            JobContext.current().progress(1, 1, "secret-of-progress");
        }

        @Durable(attempts = 1)
        public void bill(String invoice) {
            ward.admit(invoice, "secret-of-exception");
        }

        @Job("recall")
        public void recall(String letter) {
            ward.received().add(letter);
        }

        @Topic(name = "arrivals")
        void arrived(String patient) {
            ward.admit(patient, "the ward is closed");
        }

        @Topic(name = "complaints", deadLetterTopic = "ignored-complaints", dropOn = IllegalStateException.class)
        void complained(String text) {
            ward.admit(text, "secret-of-reason");
        }

        @Topic(name = "rooms")
        void freed(Integer room) {
            ward.received().add("room " + room);
        }
    }
}
