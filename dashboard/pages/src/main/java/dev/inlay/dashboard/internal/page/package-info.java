/** The pages of the dashboard: what they show, as documents, and how they are served. */
@NullMarked
package dev.inlay.dashboard.internal.page;

import org.jspecify.annotations.NullMarked;
