/** Secrets from AWS Secrets Manager. */
@NullMarked
package dev.inlay.component.secretsmanager.internal;

import org.jspecify.annotations.NullMarked;
