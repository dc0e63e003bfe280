/** Publish/subscribe on Amazon SNS and SQS. */
@NullMarked
package dev.inlay.component.snssqs.internal;

import org.jspecify.annotations.NullMarked;
