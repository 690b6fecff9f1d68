package io.quiesce.record.seal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.time.LocalDateTime;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Writes a zip archive of any number of files in constant memory, because its index waits in a temporary file.
 * {@link java.util.zip.ZipOutputStream} keeps an object for each file, and a chain gains three files every few
 * minutes. The numbers in the comments are sections of PKWARE's APPNOTE.TXT.
 */
final class StreamedZip implements Closeable {

    /** These values say that the true one is in a Zip64 field. */
    private static final long MAX_32 = 0xffff_ffffL;

    private static final int MAX_16 = 0xffff;

    private static final int VERSION = 20;
    private static final int VERSION_64 = 45;
    private static final int SIZES_FOLLOW = 8;

    /** Writes the bytes of one file, and leaves the stream open. */
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private final OutputStream out;
    private final LocalDateTime time;
    private final FileChannel indexFile = SpooledRecord.temporaryFile();
    private final OutputStream index = new BufferedOutputStream(Channels.newOutputStream(indexFile));
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
    private long offset;
    private long files;

    /** @param time the time of each file */
    StreamedZip(OutputStream out, LocalDateTime time) throws IOException {
        this.out = new BufferedOutputStream(out);
        this.time = time;
    }

    void add(String name, Content content) throws IOException {
        byte[] path = name.getBytes(US_ASCII);
        // 4.3.7: the local header
        byte[] header = new Fields()
                .u32(0x04034b50)
                .u16(VERSION, SIZES_FOLLOW, Deflater.DEFLATED)
                .u32(dosTime(), 0, 0, 0)
                .u16(path.length, 0)
                .put(path)
                .bytes();
        out.write(header);

        CRC32 crc = new CRC32();
        deflater.reset();
        DeflaterOutputStream compressed = new DeflaterOutputStream(out, deflater);
        content.writeTo(new CheckedOutputStream(compressed, crc));
        compressed.finish();
        long size = deflater.getBytesRead();
        long packed = deflater.getBytesWritten();

        // 4.3.9: the data descriptor
        Fields sizes = new Fields().u32(0x08074b50, crc.getValue());
        boolean large = Math.max(size, packed) >= MAX_32;
        byte[] descriptor = (large ? sizes.u64(packed, size) : sizes.u32(packed, size)).bytes();
        out.write(descriptor);

        // 4.3.12 and 4.5.3: the entry of the index
        boolean zip64 = large || offset >= MAX_32;
        int version = zip64 ? VERSION_64 : VERSION;
        byte[] extra = zip64 ? new Fields().u16(1, 24).u64(size, packed, offset).bytes() : new byte[0];
        index.write(new Fields()
                .u32(0x02014b50)
                .u16(version, version, SIZES_FOLLOW, Deflater.DEFLATED)
                .u32(dosTime(), crc.getValue(), zip64 ? MAX_32 : packed, zip64 ? MAX_32 : size)
                .u16(path.length, extra.length, 0, 0, 0)
                .u32(0, zip64 ? MAX_32 : offset)
                .put(path)
                .put(extra)
                .bytes());
        offset += header.length + packed + descriptor.length;
        files++;
    }

    /** Appends the index, without which no program takes the archive for whole. Leaves the stream open. */
    void finish() throws IOException {
        index.flush();
        long size = Channels.newInputStream(indexFile.position(0)).transferTo(out);
        Fields end = new Fields();
        if (files >= MAX_16 || offset + size >= MAX_32) {
            // 4.3.14 and 4.3.15
            end.u32(0x06064b50).u64(44).u16(VERSION_64, VERSION_64).u32(0, 0).u64(files, files, size, offset);
            end.u32(0x07064b50, 0).u64(offset + size).u32(1);
        }
        // 4.3.16
        long count = Math.min(files, MAX_16);
        end.u32(0x06054b50)
                .u16(0, 0, count, count)
                .u32(Math.min(size, MAX_32), Math.min(offset, MAX_32))
                .u16(0);
        out.write(end.bytes());
        out.flush();
    }

    private long dosTime() {
        long day = Math.max(0, time.getYear() - 1980) << 9 | time.getMonthValue() << 5 | time.getDayOfMonth();
        return day << 16 | time.getHour() << 11 | time.getMinute() << 5 | time.getSecond() / 2;
    }

    @Override
    public void close() throws IOException {
        deflater.end();
        indexFile.close();
    }

    /** Unsigned numbers of 16, 32 and 64 bits, the lowest byte first. */
    private static final class Fields {

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        Fields u16(long... values) {
            return numbers(Short.SIZE, values);
        }

        Fields u32(long... values) {
            return numbers(Integer.SIZE, values);
        }

        Fields u64(long... values) {
            return numbers(Long.SIZE, values);
        }

        private Fields numbers(int bits, long... values) {
            for (long value : values) {
                for (int shift = 0; shift < bits; shift += Byte.SIZE) {
                    bytes.write((int) (value >>> shift));
                }
            }
            return this;
        }

        Fields put(byte[] more) {
            bytes.writeBytes(more);
            return this;
        }

        byte[] bytes() {
            return bytes.toByteArray();
        }
    }
}
