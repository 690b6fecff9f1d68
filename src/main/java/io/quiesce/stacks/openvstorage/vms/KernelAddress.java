package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.core.command.UnreadableOutputException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HexFormat;

/** Addresses as the kernel shows them in {@code /proc/net/tcp}: words of four bytes in hexadecimal, the last byte first. */
final class KernelAddress {

    private KernelAddress() {}

    /** Turns {@code 0700000A:0801} into {@code 10.0.0.7}. An IPv4-mapped IPv6 address is returned as IPv4. */
    static String parse(String hexWithPort) {
        try {
            byte[] bytes = HexFormat.of().parseHex(hexWithPort.replaceFirst(":.*", ""));
            byte[] address = new byte[bytes.length];
            for (int i = 0; i < bytes.length; i++) {
                address[i] = bytes[i / 4 * 4 + 3 - i % 4]; // reverses each word
            }
            return InetAddress.getByAddress(address).getHostAddress();
        } catch (UnknownHostException | IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            throw new UnreadableOutputException("/proc/net/tcp", hexWithPort, "an address in hexadecimal and a port");
        }
    }
}
