/** What a scheduler knows of a job or task: its key, its data, its times and its progress. */
@NullMarked
package dev.inlay.internal.job.model;

import org.jspecify.annotations.NullMarked;
