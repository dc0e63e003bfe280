/** The delivery of due jobs to the applications that are connected. */
@NullMarked
package dev.inlay.job.internal.delivery;

import org.jspecify.annotations.NullMarked;
