package com.example.bank;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import reactor.core.publisher.Mono;

/** The {@link Teller} of a bank with R2DBC. */
@Activities(appId = "absent")
interface ReactiveTeller {

    @Activity(attempts = 3, backoff = "10ms")
    Mono<Object> perform(String id);

    @Activity(attempts = 1, timeout = "100ms")
    Mono<Object> hurry(String id);
}
