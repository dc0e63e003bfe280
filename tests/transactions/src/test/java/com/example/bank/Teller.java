package com.example.bank;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import org.jspecify.annotations.Nullable;

/** Runs the work that a test has given to the {@link RunningBank}, with JDBC or JPA. A bank with R2DBC has no such bean. */
@Activities(appId = "absent")
interface Teller {

    @Activity(attempts = 3, backoff = "10ms")
    @Nullable Object perform(String id) throws Exception;

    @Activity(attempts = 1, timeout = "100ms")
    @Nullable Object hurry(String id) throws Exception;
}
