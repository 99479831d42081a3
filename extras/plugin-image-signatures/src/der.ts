/** Sigstore's parser visits about 300 elements in a GitHub Actions certificate, and over 1,000 with unusual names. */
const MAX_DER_ELEMENTS = 4_000;
/** Limit for all visited OIDs together. Nested OIDs could otherwise make the check itself reread the same bytes. */
const MAX_OID_BYTES = 16 * 1024;
/** A single number in an OID with 40 or more continuation bytes. */
const HUGE_OID_ARC = /[\x80-\xff]{40}/;

const OCTET_STRING_TAG = 0x04;
const OID_TAG = 0x06;
const CONSTRUCTED_BIT = 0x20;
/** From this value on, the first length byte holds the number of length bytes that follow. */
const LONG_FORM = 0x80;

/** Returns the tag of the element at an offset, and the range of its content. */
function readHeader(der: Buffer, offset: number): { tag: number; start: number; end: number } {
  const [tag = 0, lengthByte = 0] = der.subarray(offset, offset + 2);
  if (lengthByte < LONG_FORM) return { tag, start: offset + 2, end: offset + 2 + lengthByte };
  const start = offset + 2 + (lengthByte - LONG_FORM);
  const length = der.subarray(offset + 2, start).reduce((sum, byte) => sum * 256 + byte, 0);
  return { tag, start, end: start + length };
}

/** Returns the text of a DER-encoded string. */
export function readDerString(der: Buffer): string {
  return der.toString("utf8", readHeader(der, 0).start);
}

/**
 * Throws if the input would be too expensive for the ASN.1 parser of `@sigstore/core`, which takes quadratic time for a
 * long number in an OID, and exponential time for octet strings whose children exceed their parents.
 */
export function assertBoundedDer(der: Buffer): void {
  let elements = 0;
  let oidBytes = 0;
  /** Visits the elements in a range that the parser would visit, and returns whether they are well-formed. */
  const visit = (from: number, to: number): boolean => {
    let offset = from;
    while (offset < to) {
      const { tag, start, end } = readHeader(der, offset);
      if (end > der.length) return false;
      const oid = (tag & ~CONSTRUCTED_BIT) === OID_TAG ? der.toString("latin1", start, end) : "";
      oidBytes += oid.length;
      elements++;
      if (elements > MAX_DER_ELEMENTS || oidBytes > MAX_OID_BYTES || HUGE_OID_ARC.test(oid)) {
        throw new Error("a certificate or timestamp is too complex");
      }
      // Like the parser, continue after an error inside an octet string, which can contain anything.
      if (tag === OCTET_STRING_TAG) visit(start, end);
      else if (tag & CONSTRUCTED_BIT && !visit(start, end)) return false;
      offset = end;
    }
    return offset === to;
  };
  visit(0, der.length);
}
