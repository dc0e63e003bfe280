/** The clients for jobs and tasks, and the jobs that an application declares. */
@NullMarked
package dev.inlay.internal.job.client;

import org.jspecify.annotations.NullMarked;
