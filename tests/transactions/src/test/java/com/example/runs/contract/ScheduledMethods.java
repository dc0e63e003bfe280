package com.example.runs.contract;

import dev.inlay.job.Durable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** The scheduled methods. They have no arguments, so each place of the transaction has a bean. */
final class ScheduledMethods {
    private ScheduledMethods() {}

    static String jobOf(Case row) {
        Class<?> bean = switch (row.place()) {
            case NONE -> Without.class;
            case METHOD -> OnMethod.class;
            case SERVICE -> InService.class;
            case NESTED -> InNested.class;
        };
        return bean.getSimpleName() + "." + row.method();
    }

    static class Without {
        @Autowired
        Behaviour behaviour;

        Case.Place place() {
            return Case.Place.NONE;
        }

        @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
        @Scheduled(cron = "${in-half-a-year}")
        public void plain() {
            behaviour.plain(Probe.scheduled(Case.Returns.PLAIN, place()));
        }

        @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
        @Scheduled(cron = "${in-half-a-year}")
        @Async
        public void async() {
            behaviour.plain(Probe.scheduled(Case.Returns.ASYNC, place()));
        }

        @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
        @Scheduled(cron = "${in-half-a-year}")
        public CompletableFuture<Void> stage() {
            return behaviour.stage(Probe.scheduled(Case.Returns.STAGE, place()));
        }

        @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
        @Scheduled(cron = "${in-half-a-year}")
        public Future<Void> future() {
            return behaviour.future(Probe.scheduled(Case.Returns.FUTURE, place()));
        }

        @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
        @Scheduled(cron = "${in-half-a-year}")
        public Mono<Void> mono() {
            return behaviour.mono(Probe.scheduled(Case.Returns.MONO, place()));
        }
    }

    static class InService extends Without {
        @Override
        Case.Place place() {
            return Case.Place.SERVICE;
        }
    }

    static class InNested extends Without {
        @Override
        Case.Place place() {
            return Case.Place.NESTED;
        }
    }

    static class OnMethod {
        @Autowired
        Behaviour behaviour;

        @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
        @Scheduled(cron = "${in-half-a-year}")
        @Transactional
        public void plainTransactional() {
            behaviour.plain(Probe.scheduled(Case.Returns.PLAIN, Case.Place.METHOD));
        }

        @Durable(attempts = 2, backoff = "10ms", timeout = "${timeout}")
        @Scheduled(cron = "${in-half-a-year}")
        @Async
        @Transactional
        public void asyncTransactional() {
            behaviour.plain(Probe.scheduled(Case.Returns.ASYNC, Case.Place.METHOD));
        }
    }
}
