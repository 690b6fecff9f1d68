/**
 * The format of seals, their signatures, and the verification of a chain. It knows no database and no Spring, so the
 * server and the command line verify with the same code. {@code seal/verify.sh} must give the same verdicts.
 */
@NullMarked
package io.quiesce.record.seal.chain;

import org.jspecify.annotations.NullMarked;
