/** The application's databases and transactions, in which state, locks, tasks, workflows and events take part. */
@NullMarked
package dev.inlay.spring.internal.transaction;

import org.jspecify.annotations.NullMarked;
