package com.example.market;

import dev.inlay.job.Durable;
import dev.inlay.pubsub.Topic;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** An offer travels as an event, as the argument of a task, or through a workflow, and is noted where it arrives. */
@SpringBootApplication
class Market {

    record Offer(String name, LinkedHashMap<String, BigDecimal> prices) {

        /** Its fields are in no order that a database would choose. */
        static Offer of(String name) {
            LinkedHashMap<String, BigDecimal> prices = new LinkedHashMap<>();
            prices.put("Kassel", new BigDecimal("19.90"));
            prices.put("Hamburg", new BigDecimal("100.000"));
            prices.put("Ulm", new BigDecimal("0.12345678901234567890"));
            return new Offer(name, prices);
        }
    }

    @Service
    static class Arrivals {

        /** As texts, which show the order. */
        final Set<String> all = ConcurrentHashMap.newKeySet();
    }

    @Service
    static class Stall {

        private final Arrivals arrivals;

        Stall(Arrivals arrivals) {
            this.arrivals = arrivals;
        }

        @Topic(name = "offers")
        public void announced(Offer offer) {
            arrivals.all.add("event " + offer);
        }

        @Durable
        @Transactional
        public void display(Offer offer) {
            arrivals.all.add("task " + offer);
        }
    }

    @Workflow("Sale")
    static class Sale {

        private final Till till;

        Sale(Till till) {
            this.till = till;
        }

        @Run
        public void run(Offer offer) {
            till.book(offer);
        }
    }

    @Activities
    static class Till {

        private final Arrivals arrivals;

        Till(Arrivals arrivals) {
            this.arrivals = arrivals;
        }

        @Transactional
        public void book(Offer offer) {
            arrivals.all.add("activity " + offer);
        }
    }
}
