/** Claims due jobs, and sends their triggers to the instances that are connected. */
@NullMarked
package dev.inlay.internal.job.trigger;

import org.jspecify.annotations.NullMarked;
