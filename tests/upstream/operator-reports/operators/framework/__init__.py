"""What the rebuilt operators share. With the argument --corrected, an operator runs as its twin without the bug."""
import sys

CORRECTED = "--corrected" in sys.argv
Object = dict
