package com.example.depot;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorState;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.lock.LockClient;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.outbox.Inbox;
import dev.inlay.state.StateClient;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import java.time.Duration;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** A workflow's activity publishes an event, whose listener enqueues a task, which calls an actor under a lock and saves state. */
@SpringBootApplication(
        excludeName = {
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
            "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
            "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration"
        })
class Depot {

    @Workflow("Delivery")
    static class Delivery {

        private final Gate gate;

        Delivery(Gate gate) {
            this.gate = gate;
        }

        @Run
        public void run(String parcel) {
            gate.announce(parcel);
        }
    }

    @Activities
    static class Gate {

        private final PublishClient events;

        Gate(PublishClient events) {
            this.events = events;
        }

        @Transactional
        public void announce(String parcel) {
            events.blocking().publish("pubsub", "parcels", parcel);
        }
    }

    @Service
    static class Office {

        private final Inbox inbox;
        private final JobClient jobs;

        Office(Inbox inbox, JobClient jobs) {
            this.inbox = inbox;
            this.jobs = jobs;
        }

        @Topic(name = "parcels")
        @Transactional
        public void announced(CloudEvent<String> event) {
            if (inbox.firstTime(event)) {
                jobs.blocking().enqueue(Porter.class, porter -> porter.store(event.data()));
            }
        }
    }

    @Service
    static class Porter {

        private final LockClient locks;
        private final ActorClient actors;
        private final StateClient state;

        Porter(LockClient locks, ActorClient actors, StateClient state) {
            this.locks = locks;
            this.actors = actors;
            this.state = state;
        }

        @Durable
        public void store(String parcel) {
            Shelf shelf = actors.proxy(Shelf.class, "first");
            Integer count = locks.blocking().withLock("ladder", Duration.ofSeconds(30), lock -> shelf.add());
            state.blocking().save(parcel, count);
        }
    }

    @Actor("Shelf")
    interface Shelf {

        int add();
    }

    @Actor("Shelf")
    static class ShelfActor {

        private final ActorState<Integer> count;

        ShelfActor(ActorState<Integer> count) {
            this.count = count;
        }

        public int add() {
            return count.update(0, before -> before + 1);
        }
    }
}
