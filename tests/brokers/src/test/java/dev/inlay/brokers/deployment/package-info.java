/** Deploys versions of an application whose source differs, as processes on one database. */
@NullMarked
package dev.inlay.brokers.deployment;

import org.jspecify.annotations.NullMarked;
