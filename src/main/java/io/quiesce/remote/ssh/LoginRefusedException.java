package io.quiesce.remote.ssh;

import java.io.IOException;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** No key led to a login. The message has the cause for each key. */
public final class LoginRefusedException extends IOException {

    private static final long serialVersionUID = 1L;

    LoginRefusedException(Collection<KeyFault> faults, String remark) {
        super(Stream.concat(faults.stream().map(KeyFault::text), Stream.of(remark))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; ")));
    }
}
